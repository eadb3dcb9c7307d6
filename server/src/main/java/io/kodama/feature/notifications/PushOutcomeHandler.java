package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Lease;
import io.kodama.feature.notifications.store.PendingNotificationStore.LeaseResult;
import io.kodama.feature.notifications.store.PendingNotificationStore.NotificationDetails;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a push service's response to the pending notification and the device. Thread-safe;
 * blocks.
 */
final class PushOutcomeHandler {

  private static final Logger LOG = LoggerFactory.getLogger(PushOutcomeHandler.class);

  /** The initial retry delay for a failure that an administrator must fix. */
  static final Duration MISCONFIGURED_RETRY_DELAY = Duration.ofMinutes(1);

  private final PushKind kind;
  private final DeviceStore devices;
  private final PushCaller caller;
  private final Duration pause;
  private final Metrics metrics;

  /** The remedies that have been logged. Bounded, because they are constant strings. */
  private final Set<String> loggedRemedies = ConcurrentHashMap.newKeySet();

  /**
   * @param pause the minimum interval between two notifications for a room on one device
   */
  PushOutcomeHandler(
      PushKind kind, DeviceStore devices, PushCaller caller, Duration pause, Metrics metrics) {
    this.kind = kind;
    this.devices = devices;
    this.caller = caller;
    this.pause = pause;
    this.metrics = metrics;
  }

  /**
   * @param now at the store's precision
   */
  LeaseResult settle(NotificationDetails pending, PushCaller.Result result, Instant now) {
    return switch (result) {
      case PushCaller.Result.Deferred(Duration delay) ->
          new LeaseResult(pending.lease(), 0, now.plus(delay), LeaseResult.UNCHANGED);
      case PushCaller.Result.Responded(PushOutcome outcome) -> settle(pending, outcome, now);
    };
  }

  private LeaseResult settle(NotificationDetails pending, PushOutcome outcome, Instant now) {
    LeaseResult done = new LeaseResult(pending.lease(), pending.newestSeq(), now.plus(pause), 0);
    return switch (outcome) {
      case PushOutcome.Accepted() -> {
        PushStage.ACCEPTED.record(metrics, kind);
        yield done;
      }
      case PushOutcome.Gone gone -> onDeviceGone(pending, gone, now);
      case PushOutcome.Rejected(String reason) -> {
        PushStage.REFUSED.record(metrics, kind);
        LOG.atWarn()
            .addKeyValue("userId", pending.lease().userId())
            .addKeyValue("deviceId", pending.lease().deviceId())
            .log("Push service {} rejected a notification: {}", kind, reason);
        yield done;
      }
      case PushOutcome.RetryLater(String reason, Duration first, Duration retryAfter) ->
          postpone(pending, reason, first, retryAfter, now);
      case PushOutcome.DeviceRateLimited(String reason, Duration delay) ->
          postpone(pending, reason, delay, null, now);
      case PushOutcome.AddressMismatch(String reason, String remedy) -> {
        reportMisconfiguration(reason, remedy);
        yield done;
      }
      case PushOutcome.Misconfigured(String reason, String remedy) -> {
        reportMisconfiguration(reason, remedy);
        yield scheduleRetry(pending, MISCONFIGURED_RETRY_DELAY, null, now);
      }
    };
  }

  private LeaseResult onDeviceGone(
      NotificationDetails pending, PushOutcome.Gone gone, Instant now) {
    Lease due = pending.lease();
    String address = pending.subscription().address();
    if (!devices.deleteInvalidSubscription(due.userId(), due.deviceId(), address, gone.since())) {
      return postpone(
          pending, gone.reason(), PushOutcome.RetryLater.DEFAULT_INITIAL_DELAY, null, now);
    }
    PushStage.GONE.record(metrics, kind);
    LOG.atInfo()
        .addKeyValue("userId", due.userId())
        .addKeyValue("deviceId", due.deviceId())
        .log("Removed the push subscription of a device: {}", gone.reason());
    return new LeaseResult(due, LeaseResult.ALL, now, 0);
  }

  private LeaseResult postpone(
      NotificationDetails pending,
      String reason,
      Duration first,
      @Nullable Duration retryAfter,
      Instant now) {
    PushStage.POSTPONED.record(metrics, kind);
    LOG.debug("Will retry a notification through {}: {}", kind, reason);
    return scheduleRetry(pending, first, retryAfter, now);
  }

  private LeaseResult scheduleRetry(
      NotificationDetails pending, Duration first, @Nullable Duration retryAfter, Instant now) {
    Duration wait = caller.retryDelay(pending.attempts(), first, retryAfter);
    return new LeaseResult(pending.lease(), 0, now.plus(wait), pending.attempts() + 1);
  }

  /** Logs each remedy once, since settings change only with a restart. */
  private void reportMisconfiguration(String reason, String remedy) {
    PushStage.MISCONFIGURED.record(metrics, kind);
    if (loggedRemedies.add(remedy)) {
      LOG.error("Cannot deliver notifications through {} ({}): {}", kind, reason, remedy);
    }
  }
}
