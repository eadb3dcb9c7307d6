package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageRange;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.MessageText;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Replaces messages that are in neither store. Because {@code seq} must have no gaps, each position
 * gets a placeholder, which is then deleted like any message so that clients and the search index
 * are notified. A placeholder has the timestamp of the preceding message and an author without an
 * account. Bound to one connection.
 *
 * @param remote the view for this transaction
 */
record LostMessageRepair(Connection connection, RemoteTier remote, LongSupplier ids) {

  private static final Sql GET_ROOM_START_TIME = Sql.of("get_room_start_time");
  private static final Sql MARK_DELETED = Sql.of("mark_deleted");

  private static final UserId PLACEHOLDER_AUTHOR = new UserId(Long.MAX_VALUE);

  /**
   * Returns a key that increases with {@code seq} within a room, which is normally the message ID.
   * A placeholder has a new ID, so its client ID stores the key of the preceding message.
   */
  static long sortKey(Message message) {
    return message.userId().equals(PLACEHOLDER_AUTHOR)
        ? message.clientId().getMostSignificantBits()
        : message.messageId().value();
  }

  /**
   * Replaces the lost messages in a range.
   *
   * @param range a range of a locked room that has no gaps before the range
   * @return the number of messages replaced
   */
  int replaceLost(MessageRange.Request range, Instant now) throws SQLException {
    List<Message> placeholders = new ArrayList<>();
    for (MessagePosition position : remote.reader(MessageFields.METADATA).lost(connection, range)) {
      boolean follows =
          !placeholders.isEmpty() && placeholders.getLast().seq() == position.seq() - 1;
      placeholders.add(
          placeholder(
              position,
              follows ? Predecessor.of(placeholders.getLast()) : findPredecessor(position)));
    }
    if (!placeholders.isEmpty()) {
      remote.loader().insertRows(connection, placeholders);
      MARK_DELETED
          .on(connection)
          .set("room_id", range.room())
          .setLongs("seqs", placeholders, Message::seq)
          .update();
      remote.database().messages().delete(connection, placeholders, now);
    }
    return placeholders.size();
  }

  private record Predecessor(long order, Instant time) {

    static Predecessor of(Message message) {
      return new Predecessor(LostMessageRepair.sortKey(message), message.timestamp());
    }
  }

  private Predecessor findPredecessor(MessagePosition position) throws SQLException {
    RoomId room = position.roomId();
    if (position.seq() > 1) {
      List<MessagePosition> before = List.of(new MessagePosition(room, position.seq() - 1));
      return Predecessor.of(
          remote.reader(MessageFields.METADATA).readAt(connection, before).iterator().next());
    }
    return GET_ROOM_START_TIME
        .on(connection)
        .set("room_id", room)
        .single(row -> new Predecessor(0, SqlValues.instant(row, 1)));
  }

  private Message placeholder(MessagePosition position, Predecessor predecessor) {
    return new Message(
        position.roomId(),
        position.seq(),
        new MessageId(ids.getAsLong()),
        PLACEHOLDER_AUTHOR,
        new UUID(predecessor.order(), position.seq()),
        MessageText.DEFAULT_TYPE,
        Message.DELETED_CONTENT,
        predecessor.time());
  }
}
