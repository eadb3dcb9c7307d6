package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.Notification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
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
final class Courier {

  /** Caps the backoff, unless the initial delay for a service is already longer. */
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(7);

  private static final int MOST_DOUBLINGS = 10;

  /** How long to wait for a permit when a host is at its concurrency limit. */
  private static final Duration PLACE_WAIT = Duration.ofSeconds(2);

  private final CircuitBreakers breakers;
  private final DeviceBackoffs backoffs;
  private final RandomGenerator random;

  Courier(CircuitBreakers breakers, DeviceBackoffs backoffs, RandomGenerator random) {
    this.breakers = breakers;
    this.backoffs = backoffs;
    this.random = random;
  }

  /** The result of a delivery attempt. */
  sealed interface Answer {

    record Said(PushOutcome outcome) implements Answer {}

    /**
     * No request was sent, because the host or device is in backoff or the host is at its
     * concurrency limit.
     */
    record NotAsked(Duration rest) implements Answer {}
  }

  /**
   * @param asked called immediately before the request is sent
   */
  Answer carry(PushService service, Subscription device, Notification notification, Runnable asked)
      throws InterruptedException {
    String address = service.kind() + " " + device.address();
    Optional<Answer> known = backoffs.about(address);
    if (known.isPresent()) {
      return known.get();
    }
    CircuitBreakers.Host host = breakers.host(service.kind() + " " + service.host(device));
    if (!host.requests().tryAcquire(PLACE_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
      return new Answer.NotAsked(jittered(PLACE_WAIT));
    }
    try {
      Duration rest = host.rest();
      if (rest.isPositive()) {
        return new Answer.NotAsked(jittered(rest));
      }
      PushOutcome outcome = new PushOutcome.Later("a fault of ours", null);
      try {
        asked.run();
        outcome = service.send(device, notification);
        backoffs.note(address, outcome);
        return new Answer.Said(outcome);
      } finally {
        host.answered(outcome);
      }
    } finally {
      host.requests().release();
    }
  }

  /**
   * Returns the delay after a failure. It doubles with each attempt, adds up to 50% jitter, and is
   * never shorter than the service requested.
   *
   * @param first the minimum delay after the first failure
   */
  Duration retry(int attempts, Duration first, @Nullable Duration retryAfter) {
    long doubled = first.toMillis() << Math.min(attempts, MOST_DOUBLINGS);
    long least = Math.min(doubled, Math.max(first.toMillis(), LONGEST_RETRY.toMillis()));
    Duration own = Duration.ofMillis(least + random.nextLong(least / 2 + 1));
    return retryAfter == null || retryAfter.compareTo(own) < 0 ? own : jittered(retryAfter);
  }

  /** Adds up to 10% jitter to spread out retries. */
  private Duration jittered(Duration wait) {
    return wait.plusMillis(random.nextLong(wait.toMillis() / 10 + 1));
  }
}
