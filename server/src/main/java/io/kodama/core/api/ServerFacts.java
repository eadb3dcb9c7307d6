package io.kodama.core.api;

import io.kodama.platform.operations.Samples;
import java.time.Duration;

/** What the process knows of itself, and is to know. Any thread; does not block. */
public interface ServerFacts {

  String service();

  String version();

  /** Open WebSocket connections of all gateways; those of other processes as of seconds ago. */
  long connections();

  /** What the whole system did of late. */
  Samples samples();

  /** A page of a room's history was found, which took so long. */
  void historyRead(Duration took);
}
