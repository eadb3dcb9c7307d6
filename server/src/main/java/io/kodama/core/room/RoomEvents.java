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
final class RoomEvents {

  private static final Sql ADD = Sql.of("room_events", "add_event");
  private static final Sql BETWEEN = Sql.of("room_events", "events_between");

  private final Connection connection;
  private final RoomId room;

  RoomEvents(Connection connection, RoomId room) {
    this.connection = connection;
    this.room = room;
  }

  void joined(UserId user, UserId by, Instant now) throws SQLException {
    add(Kind.JOINED, user, by, null, now);
  }

  void left(UserId user, UserId by, Instant now) throws SQLException {
    add(Kind.LEFT, user, by, null, now);
  }

  void renamed(UserId by, String name, Instant now) throws SQLException {
    add(Kind.RENAMED, by, by, name, now);
  }

  private void add(Kind kind, UserId user, UserId by, @Nullable String name, Instant now)
      throws SQLException {
    try (Query statement = ADD.on(connection)) {
      statement.set("kind", SqlValues.word(kind));
      statement.set("user_id", user.value());
      statement.set("by_user_id", by.value());
      statement.set("name", name);
      statement.set("now", now);
      statement.set("room_id", room.value());
      statement.set("kept", RoomEvent.KEPT);
      statement.update();
    }
  }

  /** Returns the newest events that follow a message in this range, newest first. */
  List<RoomEvent> between(long fromSeq, long toSeq, int limit) throws SQLException {
    try (Query statement = BETWEEN.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("from_seq", fromSeq);
      statement.set("to_seq", toSeq);
      statement.set("limit", limit);
      return statement.all(RoomEvents::event);
    }
  }

  private static RoomEvent event(ResultSet row) throws SQLException {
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
