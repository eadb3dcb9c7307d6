package io.kodama.client;

import java.time.Duration;

/**
 * The time source for a client's heartbeats and timeouts. Tests replace it to control when a
 * timeout expires. Implementations must be thread-safe.
 */
interface TimeSource {

  TimeSource SYSTEM = System::nanoTime;

  /** Returns the current time, as {@link System#nanoTime} does. */
  long nanoTime();

  /** Returns the real time limit for a blocking call that is about to start with this timeout. */
  default Duration realTime(Duration timeout) {
    return timeout;
  }
}
