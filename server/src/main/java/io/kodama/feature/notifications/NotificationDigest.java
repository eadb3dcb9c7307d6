package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.PendingNotificationStore.Member;
import io.kodama.feature.notifications.store.PendingNotificationStore.NotificationDetails;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A summary of the messages in a room that a user should be notified of.
 *
 * @param newest the newest such message
 * @param since when the oldest was accepted
 */
record NotificationDigest(Message newest, int count, Instant since) {

  /**
   * @param newestFirst the messages of one room
   * @param knownSeq the newest sequence number that the user has read or a device has shown
   * @param notBefore older messages have expired
   * @param addressees the addressees of the messages
   * @return empty if there is nothing to notify of
   */
  static Optional<NotificationDigest> of(
      List<Message> newestFirst,
      UserId user,
      Member member,
      long knownSeq,
      Instant notBefore,
      MessageAddressees addressees) {
    Message newest = null;
    Instant since = Instant.MAX;
    int count = 0;
    for (Message message : newestFirst) {
      if (message.seq() <= knownSeq) {
        break;
      }
      if (!message.userId().equals(user)
          && !message.extras().streaming()
          && !addressees.blocks().hides(message, user)
          && !message.timestamp().isBefore(notBefore)
          && !message.timestamp().isBefore(member.joinedAt())
          && matchesLevel(message, user, member, addressees)) {
        newest = newest == null ? message : newest;
        since = since.isBefore(message.timestamp()) ? since : message.timestamp();
        count++;
      }
    }
    return newest == null
        ? Optional.empty()
        : Optional.of(new NotificationDigest(newest, count, since));
  }

  /** Attributes a note to the editor who mentioned the user in it. */
  NotificationDigest namingEditor(NotificationDetails pending) {
    UserId editor = pending.mentionedBy();
    return editor != null
            && Objects.equals(pending.mentionSeq(), newest.seq())
            && newest.extras().note() != null
        ? new NotificationDigest(newest.asEditBy(editor), count, since)
        : this;
  }

  private static boolean matchesLevel(
      Message message, UserId user, Member member, MessageAddressees addressees) {
    return switch (member.level()) {
      case ALL ->
          message.placement().isShownInRoom() || addressees.isAddressed(message, user, member);
      case MENTIONS -> addressees.isAddressed(message, user, member);
      case NONE -> false;
    };
  }
}
