package io.kodama.platform.ratelimit;

import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Token buckets by key. Thread-safe and non-blocking. All requests are allowed while the backing
 * store is unavailable.
 */
public interface RateLimiter {

  /**
   * Acquires permits for a key, either all or none.
   *
   * @param key the subject of the limit, for example {@code login:203.0.113.7:alice}; the caller
   *     bounds its length and always uses it with the same rate
   * @param permits from 1 to the burst size
   * @return a stage that never completes exceptionally
   * @throws IllegalArgumentException if {@code permits} is out of range
   */
  CompletionStage<Decision> acquire(String key, Rate rate, int permits);

  /** Validates the arguments of {@link #acquire}. */
  static void check(Rate rate, int permits) {
    if (permits < 1 || permits > rate.burst()) {
      throw new IllegalArgumentException(
          "permits must be between 1 and the burst size " + rate.burst() + ": " + permits);
    }
  }

  /** Whether the request may proceed. */
  sealed interface Decision {
    record Allowed() implements Decision {}

    /**
     * @param retryAfter the time until the requested permits are available
     */
    record Limited(Duration retryAfter) implements Decision {}
  }
}
