package io.kodama.feature.notifications;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Caches device-specific failures that a push service would repeat. The service is not called for
 * those devices for a while, because too many futile requests make it throttle all notifications.
 * The cache is in memory, so a corrected setting, which requires a restart, takes effect
 * immediately. Thread-safe.
 */
final class DeviceBackoffs {

  /** An evicted device costs one more request. */
  private static final int MAX_ENTRIES = 5_000;

  private static final Duration FOREIGN_DEVICE_BACKOFF = Duration.ofMinutes(10);

  private record Backoff(PushOutcome outcome, long untilNanos) {}

  private final LongSupplier nanoClock;
  private final Cache<String, Backoff> backoffs;

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  DeviceBackoffs(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.backoffs =
        Caffeine.newBuilder()
            .maximumSize(MAX_ENTRIES)
            .expireAfter(Expiry.writing((String _, Backoff backoff) -> timeLeft(backoff)))
            .ticker(nanoClock::getAsLong)
            .executor(Runnable::run)
            .build();
  }

  /** Returns the cached result, or empty if the service should be called. */
  Optional<PushCaller.Result> cachedResult(String device) {
    return Optional.ofNullable(backoffs.getIfPresent(device))
        .map(
            backoff ->
                backoff.outcome() instanceof PushOutcome.DeviceRateLimited
                    ? new PushCaller.Result.Deferred(timeLeft(backoff))
                    : new PushCaller.Result.Responded(backoff.outcome()));
  }

  private Duration timeLeft(Backoff backoff) {
    return Duration.ofNanos(Math.max(0, backoff.untilNanos() - nanoClock.getAsLong()));
  }

  /** Records an outcome if it applies beyond a single notification. */
  void record(String device, PushOutcome outcome) {
    switch (outcome) {
      case PushOutcome.DeviceRateLimited tooMany -> record(device, outcome, tooMany.rest());
      case PushOutcome.AddressMismatch _ -> record(device, outcome, FOREIGN_DEVICE_BACKOFF);
      case PushOutcome.Accepted _,
          PushOutcome.Gone _,
          PushOutcome.Rejected _,
          PushOutcome.RetryLater _,
          PushOutcome.Misconfigured _ -> {}
    }
  }

  private void record(String device, PushOutcome outcome, Duration time) {
    backoffs.put(device, new Backoff(outcome, nanoClock.getAsLong() + time.toNanos()));
  }
}
