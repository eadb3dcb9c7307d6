package io.kodama.feature.notifications;

import io.kodama.core.store.MessageStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.push.MessageSummaries;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.store.CallPushStore;
import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.feature.notifications.store.DirectPushStore.DirectPush;
import io.kodama.feature.notifications.store.DirectPushStore.IncomingCall;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.i18n.TextKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes the notifications of {@link DirectPushSender} in each device's language. Blocks. */
record DirectPushRenderer(MessageStore messages, UserStore users, PushConfig config) {
  private static final Duration TEST_LIFETIME = Duration.ofMinutes(5);

  /** Outlasts the ring, because a device that shows the call may be offline for a while. */
  private static final Duration STOP_LIFETIME = Duration.ofMinutes(15);

  /** Returns empty if the notification has expired, is obsolete or its message is gone. */
  Optional<PushNotification> render(DirectPush push, Instant now) {
    RoomId room = push.roomId();
    Duration lifetime =
        Duration.ofSeconds(
            Math.ceilDiv(Duration.between(now, expiresAt(push)).toNanos(), 1_000_000_000));
    if (!lifetime.isPositive()) {
      return Optional.empty();
    }
    NotificationTexts texts = NotificationTexts.of(push.subscription().language());
    if (push.call() != null) {
      return Optional.of(call(push, push.call(), texts, lifetime));
    }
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
    if (push.notice() == RequestNotice.SERIES_PAUSED) {
      return Optional.of(pausedSeries(push, texts, lifetime));
    }
    return messages.readRange(room, push.seq(), push.seq(), 1).stream()
        .filter(message -> !message.isDeleted())
        .findFirst()
        .flatMap(
            message ->
                title(push, message, texts)
                    .map(title -> reminder(push, message, title, texts, lifetime)));
  }

  private static Optional<String> title(DirectPush push, Message message, NotificationTexts texts) {
    return push.notice() == null
        ? Optional.of(texts.reminderTitle())
        : push.notice().title(message, push.userId()).map(texts.language()::text);
  }

  Instant expiresAt(DirectPush push) {
    if (push.call() != null) {
      return push.createdAt().plus(push.isRing() ? CallPushStore.RING_DURATION : STOP_LIFETIME);
    }
    return push.createdAt().plus(push.roomId() == null ? TEST_LIFETIME : config.expiry());
  }

  private static PushNotification call(
      DirectPush push, IncomingCall call, NotificationTexts texts, Duration lifetime) {
    StopReason reason = call.stopReason();
    String room = call.roomName();
    String status = reason == null ? texts.incomingCall() : texts.callStopped(reason);
    return new PushNotification(
        push.userId(),
        push.deviceId(),
        push.roomId(),
        0,
        0,
        room == null ? call.callerName() : room,
        texts.body(1, room == null ? null : call.callerName(), status),
        true,
        lifetime,
        null,
        null,
        null,
        reason == null
            ? new PushNotification.Cause.Ring(call.id())
            : new PushNotification.Cause.RingStop(call.id(), reason));
  }

  private static PushNotification pausedSeries(
      DirectPush push, NotificationTexts texts, Duration lifetime) {
    return new PushNotification(
        push.userId(),
        push.deviceId(),
        push.roomId(),
        0,
        1,
        texts.reminderTitle(),
        texts.language().text(TextKey.SERIES_PAUSED),
        true,
        lifetime,
        null,
        null,
        null,
        new PushNotification.Cause.Reminder(push.id()));
  }

  private PushNotification reminder(
      DirectPush push, Message message, String title, NotificationTexts texts, Duration lifetime) {
    MessageSummaries summaries =
        MessageSummaries.load(List.of(message), List.of(push.userId()), users);
    String summary =
        config.includesContent(push.subscription().kind())
            ? summaries.of(message, push.userId(), push.subscription().language())
            : "";
    return new PushNotification(
        push.userId(),
        push.deviceId(),
        message.roomId(),
        message.seq(),
        1,
        title,
        texts.body(1, summaries.author(message), message, summary),
        true,
        lifetime,
        null,
        message.placement().isShownInRoom() ? null : message.placement().threadSeq(),
        null,
        new PushNotification.Cause.Reminder(push.id()));
  }
}
