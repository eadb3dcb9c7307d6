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

/** Asks services, those that are well; says when to ask again. Thread-safe; blocks. */
final class Courier {

  /** Unless a service wants even the first wait to be longer. */
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(7);

  private static final int MOST_DOUBLINGS = 10;

  /** How long to wait for one of a host's places, all of which are taken. */
  private static final Duration PLACE_WAIT = Duration.ofSeconds(2);

  private final CircuitBreakers breakers;
  private final DeviceBackoffs backoffs;
  private final RandomGenerator random;

  Courier(CircuitBreakers breakers, DeviceBackoffs backoffs, RandomGenerator random) {
    this.breakers = breakers;
    this.backoffs = backoffs;
    this.random = random;
  }

  /** What came of it. */
  sealed interface Answer {

    record Said(PushOutcome outcome) implements Answer {}

    /** The host or the device is left alone, or the host has enough to do. */
    record NotAsked(Duration rest) implements Answer {}
  }

  /**
   * @param asked called right before the service is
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
   * How long to wait after a failure: twice as long each time, up to half as long again at random,
   * and never shorter than the service asked for.
   *
   * @param first the shortest wait after the first failure
   */
  Duration retry(int attempts, Duration first, @Nullable Duration retryAfter) {
    long doubled = first.toMillis() << Math.min(attempts, MOST_DOUBLINGS);
    long least = Math.min(doubled, Math.max(first.toMillis(), LONGEST_RETRY.toMillis()));
    Duration own = Duration.ofMillis(least + random.nextLong(least / 2 + 1));
    return retryAfter == null || retryAfter.compareTo(own) < 0 ? own : jittered(retryAfter);
  }

  /** A tenth longer at most, so that not all come at once. */
  private Duration jittered(Duration wait) {
    return wait.plusMillis(random.nextLong(wait.toMillis() / 10 + 1));
  }
}
