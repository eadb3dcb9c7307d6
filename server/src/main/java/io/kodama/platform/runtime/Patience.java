package io.kodama.platform.runtime;

import java.time.Duration;

/**
 * How long to wait with what somebody does not take: twice as long each time, and not for ever.
 *
 * @param first after the first attempt
 * @param doublings after so many more it waits no longer each time
 * @param end when to give up
 */
public record Patience(Duration first, int doublings, Duration end) {

  /**
   * @param failures attempts before the one that just failed
   */
  public Duration pause(int failures) {
    return first.multipliedBy(1L << Math.min(failures, doublings));
  }

  /** Whether something waited long enough. */
  public boolean isOver(Duration waited) {
    return waited.compareTo(end) > 0;
  }

  /** So many attempts there are until the end. */
  public int attempts() {
    int attempts = 0;
    Duration waited = Duration.ZERO;
    while (waited.compareTo(end) < 0) {
      waited = waited.plus(pause(attempts));
      attempts++;
    }
    return attempts;
  }
}
