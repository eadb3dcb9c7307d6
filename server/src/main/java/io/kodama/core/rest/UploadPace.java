package io.kodama.core.rest;

import java.time.Duration;

/**
 * The deadline of a streamed upload. The server waits a minute for the sender, and a millisecond
 * more for each byte that arrives, so a sender cannot keep its slot with an occasional byte. The
 * server's own delays do not count. Not thread-safe.
 */
final class UploadPace {

  static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private static final long NANOS_PER_BYTE = Duration.ofMillis(1).toNanos();

  /** Limits how long a fast start can excuse a slow remainder. */
  private static final long MAX_CREDIT_NANOS = Duration.ofMinutes(10).toNanos();

  private long creditNanos = Duration.ofMinutes(1).toNanos();

  void received(int bytes) {
    creditNanos = Math.min(MAX_CREDIT_NANOS, creditNanos + bytes * NANOS_PER_BYTE);
  }

  void waited(long nanos) {
    creditNanos -= nanos;
  }

  /** Returns how long the server waits for the next bytes. */
  Duration timeout() {
    return creditNanos >= IDLE_TIMEOUT.toNanos()
        ? IDLE_TIMEOUT
        : Duration.ofNanos(Math.max(0, creditNanos));
  }
}
