package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.NoticeStore.Case;
import io.kodama.feature.notifications.store.NoticeStore.Due;
import io.kodama.feature.notifications.store.NoticeStore.Settled;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.PushHop;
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
final class Settlement {

  private static final Logger LOG = LoggerFactory.getLogger(Settlement.class);

  /** The initial retry delay for a failure that an administrator must fix. */
  private static final Duration FIRST_LOOK = Duration.ofMinutes(1);

  private final PushKind kind;
  private final DeviceStore devices;
  private final Courier courier;
  private final Duration pause;
  private final Metrics metrics;

  /** The remedies that have been logged. Bounded, because they are constant strings. */
  private final Set<String> toldRemedies = ConcurrentHashMap.newKeySet();

  /**
   * @param pause the minimum interval between two notifications for a room on one device
   */
  Settlement(PushKind kind, DeviceStore devices, Courier courier, Duration pause, Metrics metrics) {
    this.kind = kind;
    this.devices = devices;
    this.courier = courier;
    this.pause = pause;
    this.metrics = metrics;
  }

  /**
   * @param now at the store's precision
   */
  Settled settle(Case notice, Courier.Answer answer, Instant now) {
    return switch (answer) {
      case Courier.Answer.NotAsked(Duration rest) ->
          new Settled(notice.due(), 0, now.plus(rest), Settled.AS_BEFORE);
      case Courier.Answer.Said(PushOutcome outcome) -> settle(notice, outcome, now);
    };
  }

  private Settled settle(Case notice, PushOutcome outcome, Instant now) {
    Settled told = new Settled(notice.due(), notice.newestSeq(), now.plus(pause), 0);
    return switch (outcome) {
      case PushOutcome.Accepted() -> {
        metrics.push(PushHop.ACCEPTED, kind);
        yield told;
      }
      case PushOutcome.Gone gone -> gone(notice, gone, now);
      case PushOutcome.Refused(String why) -> {
        metrics.push(PushHop.REFUSED, kind);
        LOG.atWarn()
            .addKeyValue("userId", notice.due().userId())
            .addKeyValue("deviceId", notice.due().deviceId())
            .log("{} refuses a notification: {}", kind, why);
        yield told;
      }
      case PushOutcome.Later(String why, Duration first, Duration retryAfter) ->
          postponed(notice, why, first, retryAfter, now);
      case PushOutcome.TooMany(String why, Duration rest) ->
          postponed(notice, why, rest, null, now);
      case PushOutcome.Foreign(String why, String remedy) -> {
        misconfigured(why, remedy);
        yield told;
      }
      case PushOutcome.Misconfigured(String why, String remedy) -> {
        misconfigured(why, remedy);
        yield again(notice, FIRST_LOOK, null, now);
      }
    };
  }

  private Settled gone(Case notice, PushOutcome.Gone gone, Instant now) {
    Due due = notice.due();
    String address = notice.subscription().address();
    if (!devices.forget(due.userId(), due.deviceId(), address, gone.since())) {
      return postponed(notice, gone.why(), PushOutcome.Later.SOON, null, now);
    }
    metrics.push(PushHop.GONE, kind);
    LOG.atInfo()
        .addKeyValue("userId", due.userId())
        .addKeyValue("deviceId", due.deviceId())
        .log("a device is not notified any more: {}", gone.why());
    return new Settled(due, Settled.ALL, now, 0);
  }

  private Settled postponed(
      Case notice, String why, Duration first, @Nullable Duration retryAfter, Instant now) {
    metrics.push(PushHop.POSTPONED, kind);
    LOG.debug("{} will be asked again: {}", kind, why);
    return again(notice, first, retryAfter, now);
  }

  private Settled again(Case notice, Duration first, @Nullable Duration retryAfter, Instant now) {
    Duration wait = courier.retry(notice.attempts(), first, retryAfter);
    return new Settled(notice.due(), 0, now.plus(wait), notice.attempts() + 1);
  }

  /** Logs each remedy once, since settings change only with a restart. */
  private void misconfigured(String why, String remedy) {
    metrics.push(PushHop.MISCONFIGURED, kind);
    if (toldRemedies.add(remedy)) {
      LOG.error("notifications by {} do not arrive ({}): {}", kind, why, remedy);
    }
  }
}
