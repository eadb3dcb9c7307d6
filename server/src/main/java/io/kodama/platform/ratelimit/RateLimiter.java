package io.kodama.platform.ratelimit;

import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Token buckets by key. No call blocks; any thread. When the keeper of the buckets is away,
 * everything is allowed.
 */
public interface RateLimiter {

  /**
   * Takes permits for a key, all or none.
   *
   * @param key what is limited, for example {@code login:203.0.113.7:alice}; bounded in length by
   *     the caller, who uses it with one rate
   * @param permits 1 to the burst, as more would never be there
   * @return never completes exceptionally
   * @throws IllegalArgumentException for any other number of permits
   */
  CompletionStage<Decision> acquire(String key, Rate rate, int permits);

  /** What {@link #acquire} demands of its arguments. */
  static void check(Rate rate, int permits) {
    if (permits < 1 || permits > rate.burst()) {
      throw new IllegalArgumentException(
          "permits must be 1 to the burst of " + rate.burst() + ": " + permits);
    }
  }

  /** Whether to go on. */
  sealed interface Decision {
    record Allowed() implements Decision {}

    /**
     * @param retryAfter when as many permits will be there
     */
    record Limited(Duration retryAfter) implements Decision {}
  }
}
