package io.kodama.client;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Full-jitter exponential backoff: each wait is random between zero and a ceiling that doubles from
 * {@code base} to {@code cap}. Source: Brooker, "Exponential Backoff And Jitter", AWS Architecture
 * Blog, 2015.
 */
public record Backoff(Duration base, Duration cap) {

  /** The default for reconnecting: up to 1 s after the first failure, growing to 30 s. */
  public static final Backoff DEFAULT = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private static final int MAX_DOUBLINGS = 20;

  public Backoff {
    if (base.toMillis() < 1 || cap.compareTo(base) < 0) {
      throw new IllegalArgumentException(
          "Backoff requires 1 ms <= base <= cap, but got " + base + " and " + cap);
    }
  }

  /**
   * Returns a random delay of at least one millisecond.
   *
   * @param failures the number of consecutive failures before this one
   */
  public Duration wait(int failures, RandomGenerator random) {
    int doublings = Math.min(failures, MAX_DOUBLINGS);
    long ceiling =
        base.toMillis() > cap.toMillis() >> doublings
            ? cap.toMillis()
            : base.toMillis() << doublings;
    return Duration.ofMillis(1 + random.nextLong(ceiling));
  }
}
