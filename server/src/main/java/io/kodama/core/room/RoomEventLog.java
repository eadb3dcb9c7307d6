package io.kodama.core.room;

import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomEvent.Kind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the events of one room, on one connection. An event is written by the
 * transaction that makes the change, which holds the room's row lock.
 */
final class RoomEventLog {

  private static final Sql INSERT_EVENT = Sql.of(RoomEventLog.class, "insert_event");
  private static final Sql LIST_EVENTS = Sql.of(RoomEventLog.class, "list_events");

  private final Connection connection;
  private final RoomId room;

  RoomEventLog(Connection connection, RoomId room) {
    this.connection = connection;
    this.room = room;
  }

  void recordJoin(UserId user, UserId by, Instant now) throws SQLException {
    add(Kind.JOINED, user, by, null, now);
  }

  void recordLeave(UserId user, UserId by, Instant now) throws SQLException {
    add(Kind.LEFT, user, by, null, now);
  }

  void recordRename(UserId by, String name, Instant now) throws SQLException {
    add(Kind.RENAMED, by, by, name, now);
  }

  private void add(Kind kind, UserId user, UserId by, @Nullable String name, Instant now)
      throws SQLException {
    try (Query statement = INSERT_EVENT.on(connection)) {
      statement.set("kind", SqlValues.toColumnValue(kind));
      statement.set("user_id", user.value());
      statement.set("by_user_id", by.value());
      statement.set("name", name);
      statement.set("now", now);
      statement.set("room_id", room.value());
      statement.set("kept", RoomEvent.MAX_RETAINED);
      statement.update();
    }
  }

  /** Returns the newest events that follow a message in this range, newest first. */
  List<RoomEvent> list(long fromSeq, long toSeq, int limit) throws SQLException {
    try (Query statement = LIST_EVENTS.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("from_seq", fromSeq);
      statement.set("to_seq", toSeq);
      statement.set("limit", limit);
      return statement.all(RoomEventLog::readEvent);
    }
  }

  private static RoomEvent readEvent(ResultSet row) throws SQLException {
    long by = row.getLong(5);
    UserId byUser = row.wasNull() ? null : new UserId(by);
    return new RoomEvent(
        row.getLong(1),
        row.getLong(2),
        Kind.valueOf(row.getString(3).toUpperCase(Locale.ROOT)),
        new UserId(row.getLong(4)),
        byUser,
        row.getString(6),
        SqlValues.instant(row, 7));
  }
}
