package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.DirectPushStore.DirectPush;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.platform.db.Database;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends reminders, calls and test notifications, each on its own virtual thread. A test is
 * attempted once. The others are retried until they expire.
 */
final class DirectPushSender implements WorkQueue<DirectPushSender.Leased> {

  record Leased(DirectPush push, Instant at) {}

  private enum AttemptOutcome {
    REMINDER_ACCEPTED,
    REMINDER_FAILED,
    TEST_ACCEPTED,
    TEST_FAILED,
    CALL_ACCEPTED,
    CALL_FAILED
  }

  static final Meter.Counters ATTEMPTS =
      new Meter.Counters(
          "kodama.push.direct",
          "Attempts to push a reminder, a call or a test notification to a device",
          "outcome",
          AttemptOutcome.class);

  /** Further notifications wait in the store. */
  private static final int MAX_IN_FLIGHT = 200;

  /** Longer than an attempt, and short enough to repeat a ring after a crash. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  private final PushNotifier.Dependencies ports;
  private final DirectPushStore store;
  private final List<PushService> services;
  private final PushCaller caller;
  private final DirectPushRenderer renderer;
  private final InstantSource clock;
  private final Metrics metrics;

  DirectPushSender(
      PushNotifier.Dependencies ports,
      List<PushService> services,
      PushCaller caller,
      PushConfig config,
      InstantSource clock,
      Metrics metrics) {
    this.ports = ports;
    this.store = new DirectPushStore(ports.devices().database());
    this.services = services;
    this.caller = caller;
    this.renderer = new DirectPushRenderer(ports.messages(), ports.users(), config);
    this.clock = clock;
    this.metrics = metrics;
  }

  @Override
  public Limits limits() {
    return new Limits(MAX_IN_FLIGHT, LEASE);
  }

  @Override
  public ChangeSignal changes(Database database) {
    return database.commitMonitor().changes("direct_pushes");
  }

  @Override
  public Backlog backlog(Instant now) {
    return store.backlog();
  }

  @Override
  public List<Leased> claim(Instant now, Instant leaseEnd, int limit) {
    return store.leaseDue(now, leaseEnd, limit).stream()
        .map(push -> new Leased(push, now))
        .toList();
  }

  @Override
  public String key(Leased leased) {
    return "notification " + leased.push().id() + " for user " + leased.push().userId();
  }

  @Override
  public void setAside(Leased leased) {
    store.delete(leased.push());
  }

  @Override
  public void process(Leased leased) throws InterruptedException {
    DirectPush push = leased.push();
    Subscription device = push.subscription();
    Optional<PushService> service =
        services.stream().filter(candidate -> candidate.kind() == device.kind()).findFirst();
    if (service.isEmpty()) {
      finish(
          push,
          new PushResult(PushResult.Type.MISCONFIGURED, "the push service is not configured"),
          null);
      return;
    }
    Optional<PushNotification> notification = renderer.render(push, leased.at());
    if (notification.isEmpty()) {
      store.delete(push);
      return;
    }
    PushCaller.Result result = caller.send(service.get(), device, notification.get(), () -> {});
    if (result instanceof PushCaller.Result.Responded(PushOutcome.Gone gone)) {
      ports
          .devices()
          .deleteInvalidSubscription(
              push.userId(), push.deviceId(), device.address(), gone.since());
    }
    Duration delay = push.roomId() == null ? null : retryDelay(result, push.attempts());
    finish(push, result.describe(device.kind()), nextAttempt(push, delay));
  }

  /** A ring is due again when it expires, at the latest, and is then sent as a stop. */
  private @Nullable Instant nextAttempt(DirectPush push, @Nullable Duration retryDelay) {
    Instant retryAt = retryDelay == null ? null : clock.instant().plus(retryDelay);
    Instant expiresAt = renderer.expiresAt(push);
    return push.isRing() && (retryAt == null || retryAt.isAfter(expiresAt)) ? expiresAt : retryAt;
  }

  private void finish(DirectPush push, PushResult result, @Nullable Instant retryAt) {
    boolean accepted = result.type() == PushResult.Type.ACCEPTED;
    if (push.call() != null) {
      metrics.increment(accepted ? AttemptOutcome.CALL_ACCEPTED : AttemptOutcome.CALL_FAILED);
    } else if (push.roomId() == null) {
      metrics.increment(accepted ? AttemptOutcome.TEST_ACCEPTED : AttemptOutcome.TEST_FAILED);
    } else {
      metrics.increment(
          accepted ? AttemptOutcome.REMINDER_ACCEPTED : AttemptOutcome.REMINDER_FAILED);
    }
    store.release(push, result, retryAt);
  }

  private @Nullable Duration retryDelay(PushCaller.Result result, int attempts) {
    return switch (result) {
      case PushCaller.Result.Deferred(Duration delay) -> delay;
      case PushCaller.Result.Responded(PushOutcome outcome) ->
          switch (outcome) {
            case PushOutcome.RetryLater later ->
                caller.retryDelay(attempts, later.first(), later.retryAfter());
            case PushOutcome.DeviceRateLimited limited -> limited.rest();
            case PushOutcome.Misconfigured _ ->
                caller.retryDelay(attempts, PushOutcomeHandler.MISCONFIGURED_RETRY_DELAY, null);
            case PushOutcome.Accepted _,
                PushOutcome.Gone _,
                PushOutcome.Rejected _,
                PushOutcome.AddressMismatch _ ->
                null;
          };
    };
  }
}
