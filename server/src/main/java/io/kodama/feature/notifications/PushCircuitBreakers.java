package io.kodama.feature.notifications;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A circuit breaker and a concurrency limit for each push service host. After several consecutive
 * failures, a host is not contacted for an increasing time and is then probed with one
 * notification. Browsers choose the hosts, so at most 1,000 are tracked; rarely used hosts are
 * evicted first. Thread-safe.
 */
final class PushCircuitBreakers {

  private static final int MAX_HOSTS = 1_000;
  private static final int FAILURE_THRESHOLD = 5;
  private static final int MAX_CONCURRENT_REQUESTS = 64;
  private static final long MIN_OPEN_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long MAX_OPEN_NANOS = Duration.ofMinutes(5).toNanos();

  private final LongSupplier nanoClock;
  private final RandomGenerator random;

  private final Cache<String, Breaker> breakers =
      Caffeine.newBuilder().maximumSize(MAX_HOSTS).executor(Runnable::run).build();

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  PushCircuitBreakers(LongSupplier nanoClock, RandomGenerator random) {
    this.nanoClock = nanoClock;
    this.random = random;
  }

  Breaker forHost(String name) {
    return breakers.get(name, _ -> new Breaker());
  }

  /** The circuit breaker of one host. */
  final class Breaker {

    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_REQUESTS);
    private int failures;
    private long openUntil;
    private boolean probing;

    /** Returns how long the circuit stays open, or zero if a request may be sent now. */
    synchronized Duration remainingOpenTime() {
      if (failures < FAILURE_THRESHOLD) {
        return Duration.ZERO;
      }
      long left = openUntil - nanoClock.getAsLong();
      if (left <= 0 && !probing) {
        probing = true;
        return Duration.ZERO;
      }
      return Duration.ofNanos(Math.max(left, MIN_OPEN_NANOS));
    }

    Semaphore permits() {
      return permits;
    }

    synchronized void recordOutcome(PushOutcome outcome) {
      probing = false;
      switch (outcome) {
        case PushOutcome.RetryLater later -> recordFailure(later.retryAfter());
        case PushOutcome.Misconfigured _ -> recordFailure(null);
        case PushOutcome.Accepted _,
            PushOutcome.Gone _,
            PushOutcome.Rejected _,
            PushOutcome.DeviceRateLimited _,
            PushOutcome.AddressMismatch _ ->
            failures = 0;
      }
    }

    private void recordFailure(@Nullable Duration retryAfter) {
      failures++;
      if (failures >= FAILURE_THRESHOLD) {
        long openNanos =
            Math.min(MAX_OPEN_NANOS, MIN_OPEN_NANOS << Math.min(failures - FAILURE_THRESHOLD, 10));
        long jittered = openNanos / 2 + random.nextLong(openNanos / 2 + 1);
        long requested = retryAfter == null ? 0 : retryAfter.toNanos();
        openUntil = nanoClock.getAsLong() + Math.max(jittered, requested);
      }
    }
  }
}
