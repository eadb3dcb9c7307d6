package io.kodama.platform.runtime;

import java.time.Duration;

/**
 * An exponential retry delay with a cap and a deadline.
 *
 * @param initialDelay the delay after the first attempt
 * @param maxDoublings how many times the delay doubles before it stays constant
 * @param maxDuration the total time after which to give up
 */
public record RetryPolicy(Duration initialDelay, int maxDoublings, Duration maxDuration) {

  /**
   * Returns the delay before the next attempt.
   *
   * @param failures the number of attempts before the one that just failed
   */
  public Duration delay(int failures) {
    return initialDelay.multipliedBy(1L << Math.min(failures, maxDoublings));
  }

  /** Returns true if the deadline has passed. */
  public boolean isExpired(Duration elapsed) {
    return elapsed.compareTo(maxDuration) > 0;
  }

  /** Returns the number of attempts that fit before the deadline. */
  public int maxAttempts() {
    int attempts = 0;
    Duration elapsed = Duration.ZERO;
    while (elapsed.compareTo(maxDuration) < 0) {
      elapsed = elapsed.plus(delay(attempts));
      attempts++;
    }
    return attempts;
  }
}
