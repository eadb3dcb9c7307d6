package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.DisplayNames;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.DirectPushStore.DirectPush;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.PollingWorkerPool;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends reminders and test notifications, each on its own virtual thread. A reminder is retried
 * until it expires. A test is attempted once.
 */
final class DirectPushSender implements AutoCloseable {

  private enum AttemptOutcome {
    REMINDER_ACCEPTED,
    REMINDER_FAILED,
    TEST_ACCEPTED,
    TEST_FAILED
  }

  static final Meter.Counters ATTEMPTS =
      new Meter.Counters(
          "kodama.push.direct",
          "Attempts to push a reminder or a test notification to a device",
          "outcome",
          AttemptOutcome.class);

  /** Further notifications wait in the store. */
  private static final int MAX_IN_FLIGHT = 200;

  private static final Duration LEASE = Duration.ofMinutes(1);
  private static final Duration TEST_LIFETIME = Duration.ofMinutes(5);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final PushNotifier.Dependencies ports;
  private final DirectPushStore store;
  private final List<PushService> services;
  private final PushCaller caller;
  private final PushConfig config;
  private final InstantSource clock;
  private final Metrics metrics;
  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
  private final BackgroundJob job = new BackgroundJob("push-direct");
  private final PollingWorkerPool poller =
      new PollingWorkerPool("push-direct", 1, () -> sendDue(Thread::startVirtualThread));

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
    this.config = config;
    this.clock = clock;
    this.metrics = metrics;
  }

  void start() {
    poller.start();
  }

  /** Sends the due notifications on the calling thread. */
  void runOnce() throws InterruptedException {
    sendDue(Runnable::run);
  }

  private boolean sendDue(Executor executor) throws InterruptedException {
    Instant now = clock.instant();
    List<DirectPush> due =
        store.leaseDue(now, now.plus(LEASE), Math.max(1, permits.availablePermits()));
    for (DirectPush push : due) {
      permits.acquire();
      executor.execute(
          () -> {
            try {
              send(push);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
              job.failed(e); // the notification becomes due again
            } finally {
              permits.release();
            }
          });
    }
    return !due.isEmpty();
  }

  private void send(DirectPush push) throws InterruptedException {
    Subscription device = push.subscription();
    Optional<PushService> service =
        services.stream().filter(candidate -> candidate.kind() == device.kind()).findFirst();
    if (service.isEmpty()) {
      release(
          push,
          new PushResult(PushResult.Type.MISCONFIGURED, "the push service is not configured"),
          null);
      return;
    }
    Optional<PushNotification> notification = render(push);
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
    release(
        push, result.describe(device.kind()), delay == null ? null : clock.instant().plus(delay));
  }

  private void release(DirectPush push, PushResult result, @Nullable Instant retryAt) {
    boolean accepted = result.type() == PushResult.Type.ACCEPTED;
    if (push.roomId() == null) {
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

  /** Returns empty if the notification has expired or its message is gone. */
  private Optional<PushNotification> render(DirectPush push) {
    RoomId room = push.roomId();
    Duration lifetime =
        Duration.between(
            clock.instant(), push.createdAt().plus(room == null ? TEST_LIFETIME : config.expiry()));
    if (lifetime.toSeconds() < 1) {
      return Optional.empty();
    }
    NotificationTexts texts = NotificationTexts.of(push.subscription().language());
    if (room == null) {
      return Optional.of(
          new PushNotification(
              push.userId(),
              push.deviceId(),
              null,
              0,
              0,
              texts.testTitle(),
              texts.testBody(),
              true,
              lifetime,
              null,
              null,
              null,
              new PushNotification.Cause.Test(push.id())));
    }
    return ports.messages().readRange(room, push.seq(), push.seq(), 1).stream()
        .filter(message -> !message.isDeleted())
        .findFirst()
        .map(message -> reminder(push, message, texts, lifetime));
  }

  private PushNotification reminder(
      DirectPush push, Message message, NotificationTexts texts, Duration lifetime) {
    DisplayNames names = DisplayNames.load(List.of(message), ports.users());
    String content =
        config.includesContent(push.subscription().kind())
            ? NotificationTexts.quotableContent(message.messageType(), names.content(message))
            : null;
    return new PushNotification(
        push.userId(),
        push.deviceId(),
        message.roomId(),
        message.seq(),
        1,
        texts.reminderTitle(),
        texts.body(1, names.author(message), content),
        true,
        lifetime,
        null,
        message.placement().isShownInRoom() ? null : message.placement().threadSeq(),
        null,
        new PushNotification.Cause.Reminder(push.id()));
  }

  /** Waits briefly for the notifications in flight. */
  @Override
  public void close() {
    poller.close();
    try {
      if (permits.tryAcquire(MAX_IN_FLIGHT, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        permits.release(MAX_IN_FLIGHT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
