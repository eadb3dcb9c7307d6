package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Calls push services, subject to circuit breakers and per-device backoff, and computes retry
 * delays. Thread-safe; blocks.
 */
record PushCaller(PushCircuitBreakers breakers, DeviceBackoffs backoffs, RandomGenerator random) {

  /** Caps the backoff, unless the initial delay for a service is already longer. */
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(7);

  private static final int MAX_DOUBLINGS = 10;

  /** How long to wait for a permit when a host is at its concurrency limit. */
  private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(2);

  /** The result of a delivery attempt. */
  sealed interface Result {
    default PushResult describe(PushKind kind) {
      return switch (this) {
        case Responded(PushOutcome outcome) -> PushResult.of(kind, outcome);
        case Deferred _ ->
            new PushResult(
                PushResult.Type.UNAVAILABLE, "not attempted: the push service is failing or busy");
      };
    }

    record Responded(PushOutcome outcome) implements Result {}

    /**
     * No request was sent, because the host or device is in backoff or the host is at its
     * concurrency limit.
     */
    record Deferred(Duration delay) implements Result {}
  }

  /**
   * @param beforeSend called immediately before the request is sent
   */
  Result send(
      PushService service, Subscription device, PushNotification notification, Runnable beforeSend)
      throws InterruptedException {
    String address = service.kind() + " " + device.address();
    Optional<Result> cached = backoffs.cachedResult(address);
    if (cached.isPresent()) {
      return cached.get();
    }
    PushCircuitBreakers.Breaker breaker =
        breakers.forHost(service.kind() + " " + service.host(device));
    if (!breaker.permits().tryAcquire(PERMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
      return new Result.Deferred(jittered(PERMIT_TIMEOUT));
    }
    try {
      Duration delay = breaker.remainingOpenTime();
      if (delay.isPositive()) {
        return new Result.Deferred(jittered(delay));
      }
      PushOutcome outcome = new PushOutcome.RetryLater("internal error", null);
      try {
        beforeSend.run();
        outcome = service.send(device, notification);
        backoffs.record(address, outcome);
        return new Result.Responded(outcome);
      } finally {
        breaker.recordOutcome(outcome);
      }
    } finally {
      breaker.permits().release();
    }
  }

  /**
   * Returns the delay after a failure. It doubles with each attempt, adds up to 50% jitter, and is
   * never shorter than the service requested.
   *
   * @param first the minimum delay after the first failure
   */
  Duration retryDelay(int attempts, Duration first, @Nullable Duration retryAfter) {
    long doubled = first.toMillis() << Math.min(attempts, MAX_DOUBLINGS);
    long baseMillis = Math.min(doubled, Math.max(first.toMillis(), MAX_RETRY_DELAY.toMillis()));
    Duration backoff = Duration.ofMillis(baseMillis + random.nextLong(baseMillis / 2 + 1));
    return retryAfter == null || retryAfter.compareTo(backoff) < 0 ? backoff : jittered(retryAfter);
  }

  /** Adds up to 10% jitter to spread out retries. */
  private Duration jittered(Duration wait) {
    return wait.plusMillis(random.nextLong(wait.toMillis() / 10 + 1));
  }
}
