package io.kodama.core.room;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Marks a member's mentions as read or unread. {@link RoomListReader} reads the member's state.
 *
 * <p>A mention is unread from when it is sent, or added by an edit, until it is marked as read
 * here. The read markers of rooms and threads do not affect it. A user's own messages never count.
 *
 * <p>Unread mentions are derived from the table of mentions and two columns of the member's row, so
 * sending {@code @all} writes one row regardless of the room's size.
 */
public record MemberStateStore(ChatDatabase database) {

  private static final Sql LOCK = Sql.of("lock_member");
  private static final Sql UPDATE = Sql.of("update_mentions");

  private static final long NO_MESSAGE = Long.MAX_VALUE;

  /** Marks the mentions in these messages as read. Ignores messages without an unread mention. */
  public void markMentionsRead(RoomId room, UserId user, Collection<Long> seqs) {
    update(room, user, seqs, false, NO_MESSAGE);
  }

  /** Marks all mentions in the room and its threads as read. */
  public void markAllMentionsRead(RoomId room, UserId user) {
    update(room, user, List.of(), true, NO_MESSAGE);
  }

  /** Marks the mentions from this message on as unread, except those that only a thread shows. */
  public void markMentionsUnread(RoomId room, UserId user, long fromSeq) {
    update(room, user, List.of(), false, Math.max(1, fromSeq));
  }

  private void update(
      RoomId room, UserId user, Collection<Long> readSeqs, boolean readAll, long unreadFrom) {
    database.transact(
        "update the unread mentions in room " + room,
        connection -> {
          Query lock = LOCK.on(connection);
          Query update = UPDATE.on(connection);
          for (Query statement : List.of(lock, update)) {
            statement.set("room_id", room);
            statement.set("user_id", user);
          }
          lock.run();
          update.setLongs("read_seqs", readSeqs, seq -> seq);
          update.set("read_all", readAll);
          update.set("unread_from", unreadFrom);
          return update.update();
        });
  }

  /**
   * @param userId the author; null for a message of an earlier release that is in Cassandra
   * @param threadSeq the first message of the thread, if the mention is in a reply
   */
  public record UnreadMention(long seq, @Nullable UserId userId, @Nullable Long threadSeq) {}

  /**
   * @param mentions newest first
   * @param unreadThreads the number of followed threads that have unread replies
   */
  public record MemberState(
      List<UnreadMention> mentions, long unreadThreads, RoomNotificationSettings notifications) {}
}
