package io.kodama.platform.ratelimit.memory;

import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.runtime.TokenBucket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** Token buckets in a bounded map that evicts the least recently used key. Thread-safe. */
public final class MemoryRateLimiter implements RateLimiter {

  private static final int BYTES_PER_KEY = 160;

  /** A process has two instances: one for connections, and one for all other limits. */
  private static final int MAX_KEYS =
      Math.min(100_000, HeapShare.RATE_LIMIT_KEYS.count(2 * BYTES_PER_KEY));

  private final LongSupplier nanoTime;

  private final Map<String, TokenBucket> buckets =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, TokenBucket> eldest) {
          return size() > MAX_KEYS;
        }
      };

  /**
   * @param nanoTime {@link System#nanoTime}, or a test clock
   */
  public MemoryRateLimiter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  @Override
  public synchronized CompletionStage<Decision> acquire(String key, Rate rate, int permits) {
    RateLimiter.check(rate, permits);
    long now = nanoTime.getAsLong();
    TokenBucket bucket =
        buckets.computeIfAbsent(
            key, k -> new TokenBucket(rate.permits(), rate.per(), rate.burst(), now));
    return CompletableFuture.completedFuture(
        bucket.tryAcquire(permits, now)
            ? new Decision.Allowed()
            : new Decision.Limited(atLeastAMillisecond(bucket.timeUntilAvailable(permits, now))));
  }

  private static Duration atLeastAMillisecond(Duration wait) {
    return wait.compareTo(Duration.ofMillis(1)) < 0 ? Duration.ofMillis(1) : wait;
  }
}
