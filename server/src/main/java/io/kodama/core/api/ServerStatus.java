package io.kodama.core.api;

import io.kodama.platform.operations.SystemSampler;
import java.time.Duration;

/**
 * Provides process information to the API and records its metrics. Thread-safe and non-blocking.
 */
public interface ServerStatus {

  String service();

  String version();

  /**
   * Returns the number of open WebSocket connections on all gateways. Counts from other processes
   * can be a few seconds old.
   */
  long connections();

  /** Returns recent system-wide metrics. */
  SystemSampler samples();

  /** Records the time taken to read a page of history. */
  void recordHistoryRead(Duration duration);
}
