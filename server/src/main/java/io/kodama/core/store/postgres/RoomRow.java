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
record RoomRow(@Nullable Pointer<Message> pointer, RoomHead head) {

  static RoomRow read(ResultSet row) throws SQLException {
    row.getLong(2);
    Pointer<Message> pointer = row.wasNull() ? null : Pointer.read(row, 0, message -> message);
    int head = Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS;
    return new RoomRow(pointer, new RoomHead(row.getLong(head + 2), row.getLong(head + 1)));
  }

  /** Returns the messages that are in the database. */
  static List<Message> messages(List<RoomRow> rows) {
    return pointers(rows).stream().map(Pointer::message).filter(Objects::nonNull).toList();
  }

  static List<Pointer<Message>> pointers(List<RoomRow> rows) {
    return rows.stream().map(RoomRow::pointer).filter(Objects::nonNull).toList();
  }

  /** Returns the room's latest revision, or 0 if the room does not exist. */
  static long lastRev(List<RoomRow> rows) {
    return rows.isEmpty() ? 0 : rows.getFirst().head().rev();
  }

  /** Returns whether the room had reached at least this position. */
  static boolean isAt(List<RoomRow> rows, RoomHead known) {
    return !rows.isEmpty()
        && rows.getFirst().head().seq() >= known.seq()
        && rows.getFirst().head().rev() >= known.rev();
  }
}
