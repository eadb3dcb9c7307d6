package io.kodama.core.store.postgres;

import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A result row of a query for a room's messages. It includes the room's head, and there is one row
 * even if no message matches.
 */
record RoomMessageRow(@Nullable MessageReference<Message> reference, RoomHead head) {

  static RoomMessageRow read(ResultSet row) throws SQLException {
    row.getLong(2);
    MessageReference<Message> reference =
        row.wasNull() ? null : MessageReference.read(row, 0, message -> message);
    int head = Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS;
    return new RoomMessageRow(
        reference, new RoomHead(row.getLong(head + 2), row.getLong(head + 1)));
  }

  /** Returns the messages that are in the database. */
  static List<Message> messages(List<RoomMessageRow> rows) {
    return references(rows).stream()
        .map(MessageReference::message)
        .filter(Objects::nonNull)
        .toList();
  }

  static List<MessageReference<Message>> references(List<RoomMessageRow> rows) {
    return rows.stream().map(RoomMessageRow::reference).filter(Objects::nonNull).toList();
  }

  /** Returns the room's latest revision, or 0 if the room does not exist. */
  static long lastRev(List<RoomMessageRow> rows) {
    return rows.isEmpty() ? 0 : rows.getFirst().head().rev();
  }

  /** Returns whether the room had reached at least this position. */
  static boolean hasReached(List<RoomMessageRow> rows, RoomHead known) {
    return !rows.isEmpty()
        && rows.getFirst().head().seq() >= known.seq()
        && rows.getFirst().head().rev() >= known.rev();
  }
}
