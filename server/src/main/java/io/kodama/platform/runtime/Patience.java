package io.kodama.platform.runtime;

import java.time.Duration;

/**
 * An exponential retry delay with a cap and a deadline.
 *
 * @param first the delay after the first attempt
 * @param doublings how many times the delay doubles before it stays constant
 * @param end the total time after which to give up
 */
public record Patience(Duration first, int doublings, Duration end) {

  /**
   * Returns the delay before the next attempt.
   *
   * @param failures the number of attempts before the one that just failed
   */
  public Duration pause(int failures) {
    return first.multipliedBy(1L << Math.min(failures, doublings));
  }

  /** Returns true if the deadline has passed. */
  public boolean isOver(Duration waited) {
    return waited.compareTo(end) > 0;
  }

  /** Returns the number of attempts that fit before the deadline. */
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
