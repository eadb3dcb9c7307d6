package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.NoticeStore.Member;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What of a room's messages is worth telling somebody.
 *
 * @param newest the newest such message
 * @param since when the oldest was accepted
 */
record Digest(Message newest, int count, Instant since) {

  /**
   * @param newestFirst messages of one room
   * @param knownSeq what the user has read, or some device of the user has shown
   * @param notBefore older messages are not news any more
   * @param addressed whom the messages are for in particular
   * @return empty when there is nothing
   */
  static Optional<Digest> of(
      List<Message> newestFirst,
      UserId user,
      Member member,
      long knownSeq,
      Instant notBefore,
      Addressed addressed) {
    Message newest = null;
    Instant since = Instant.MAX;
    int count = 0;
    for (Message message : newestFirst) {
      if (message.seq() <= knownSeq) {
        break;
      }
      if (!message.userId().equals(user)
          && !message.timestamp().isBefore(notBefore)
          && !message.timestamp().isBefore(member.joinedAt())
          && concerns(message, user, member, addressed)) {
        newest = newest == null ? message : newest;
        since = since.isBefore(message.timestamp()) ? since : message.timestamp();
        count++;
      }
    }
    return newest == null ? Optional.empty() : Optional.of(new Digest(newest, count, since));
  }

  private static boolean concerns(
      Message message, UserId user, Member member, Addressed addressed) {
    return switch (member.level()) {
      case ALL -> message.placement().isShown() || addressed.has(message, user, member);
      case MENTIONS -> addressed.has(message, user, member);
      case NONE -> false;
    };
  }
}
