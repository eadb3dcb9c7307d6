package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.MessageSummaries;
import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.store.Badge;
import io.kodama.feature.notifications.store.PendingNotificationStore.NotificationDetails;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A notification that is about to be sent.
 *
 * @param mentioned whether the newest message mentions the recipient
 */
record OutgoingNotification(
    NotificationDetails notice, NotificationDigest digest, boolean mentioned) {

  /**
   * Renders the notification.
   *
   * @param summaries loaded for the newest message and the recipient
   * @param unread the user's unread counts by room; empty to omit other rooms
   * @param rules the rules of the push service
   */
  PushNotification render(
      MessageSummaries summaries,
      Map<RoomId, Integer> unread,
      @Nullable Badge badge,
      NotificationSender.Rules rules,
      Instant now) {
    String language = notice.subscription().language();
    NotificationTexts texts = NotificationTexts.of(language);
    Message newest = digest.newest();
    String senderName = summaries.author(newest);
    String roomName = notice.direct() ? null : notice.roomName();
    String summary =
        rules.includesContent() ? summaries.of(newest, notice.lease().userId(), language) : "";
    Duration age = Duration.between(newest.timestamp(), now);
    Duration timeToLive = rules.expiry().minus(age);
    return new PushNotification(
        notice.lease().userId(),
        notice.lease().deviceId(),
        notice.lease().roomId(),
        newest.seq(),
        digest.count(),
        roomName == null ? senderName : roomName,
        texts.body(digest.count(), roomName == null ? null : senderName, newest, summary),
        notice.direct() || mentioned,
        timeToLive.compareTo(Duration.ofSeconds(1)) < 0 ? Duration.ofSeconds(1) : timeToLive,
        total(unread, texts),
        newest.placement().isShownInRoom() ? null : newest.placement().threadSeq(),
        badge,
        new PushNotification.Cause.NewMessages());
  }

  private @Nullable String total(Map<RoomId, Integer> unread, NotificationTexts texts) {
    Map<RoomId, Integer> all = new HashMap<>(unread);
    all.put(notice.lease().roomId(), digest.count());
    return all.size() == 1
        ? null
        : texts.total(all.values().stream().mapToInt(count -> count).sum(), all.size());
  }
}
