package io.kodama.feature.notifications;

import io.kodama.feature.notifications.push.Notification;
import io.kodama.feature.notifications.store.NoticeStore.Case;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A notification that is about to be sent.
 *
 * @param named whether the newest message mentions the recipient
 */
record OutgoingNotice(Case notice, Digest digest, boolean named) {

  /**
   * Renders the notification.
   *
   * @param names the display names of the newest message's sender and of the users it mentions
   * @param unread the user's unread counts by room; empty to omit other rooms
   * @param rules the rules of the push service
   */
  Notification notification(
      Map<UserId, String> names, Map<RoomId, Integer> unread, Sender.Rules rules, Instant now) {
    Wording wording = Wording.of(notice.subscription().language());
    Message newest = digest.newest();
    String writer = names.getOrDefault(newest.userId(), "?");
    String roomName = notice.direct() ? null : notice.roomName();
    String content =
        rules.quotes() ? Wording.text(newest.messageType(), withNames(newest, names)) : null;
    Duration age = Duration.between(newest.timestamp(), now);
    Duration left = rules.expiry().minus(age);
    return new Notification(
        notice.due().userId(),
        notice.due().deviceId(),
        notice.due().roomId(),
        newest.seq(),
        digest.count(),
        roomName == null ? writer : roomName,
        wording.body(digest.count(), roomName == null ? null : writer, content),
        notice.direct() || named,
        left.compareTo(Duration.ofSeconds(1)) < 0 ? Duration.ofSeconds(1) : left,
        total(unread, wording),
        newest.placement().isShown() ? null : newest.placement().threadSeq());
  }

  /** Returns the content with mentions as the room shows them. */
  private static String withNames(Message message, Map<UserId, String> names) {
    String content = message.content();
    int length = content.codePointCount(0, content.length());
    StringBuilder shown = new StringBuilder(content);
    for (Mention mention : message.mentions().reversed()) {
      String name = mention.userId() == null ? null : names.get(mention.userId());
      if (name != null && mention.to() <= length) {
        int from = content.offsetByCodePoints(0, mention.from());
        shown.replace(from, content.offsetByCodePoints(0, mention.to()), "@" + name);
      }
    }
    return shown.toString();
  }

  private @Nullable String total(Map<RoomId, Integer> unread, Wording wording) {
    Map<RoomId, Integer> all = new HashMap<>(unread);
    all.put(notice.due().roomId(), digest.count());
    return all.size() == 1
        ? null
        : wording.total(all.values().stream().mapToInt(count -> count).sum(), all.size());
  }
}
