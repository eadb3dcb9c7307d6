package io.kodama.feature.notifications;

import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Caches device-specific failures that a push service would repeat. The service is not called for
 * those devices for a while, because too many futile requests make it throttle all notifications.
 * The cache is in memory, so a corrected setting, which requires a restart, takes effect
 * immediately. Thread-safe.
 */
final class DeviceBackoffs {

  /** The most recently used devices are kept. An evicted device costs one more request. */
  private static final int MAX_ENTRIES = 5_000;

  private static final Duration FOREIGN_DEVICE_BACKOFF = Duration.ofMinutes(10);

  private record Backoff(PushOutcome outcome, long untilNanos) {}

  private final LongSupplier nanoClock;

  @SuppressWarnings("serial") // never serialized
  private final Map<String, Backoff> backoffs =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Backoff> eldest) {
          return size() > MAX_ENTRIES;
        }
      };

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  DeviceBackoffs(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Returns the cached result, or empty if the service should be called. */
  synchronized Optional<PushCaller.Result> cachedResult(String device) {
    Backoff backoff = backoffs.get(device);
    if (backoff == null) {
      return Optional.empty();
    }
    long left = backoff.untilNanos() - nanoClock.getAsLong();
    if (left <= 0) {
      backoffs.remove(device);
      return Optional.empty();
    }
    return Optional.of(
        backoff.outcome() instanceof PushOutcome.DeviceRateLimited
            ? new PushCaller.Result.Deferred(Duration.ofNanos(left))
            : new PushCaller.Result.Responded(backoff.outcome()));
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

  private synchronized void record(String device, PushOutcome outcome, Duration time) {
    backoffs.put(device, new Backoff(outcome, nanoClock.getAsLong() + time.toNanos()));
  }
}
