package io.kodama.core.room;

import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomEvent.Kind;
import io.kodama.core.store.StoreEvent;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the events of one room, on one connection. An event is written by the
 * transaction that makes the change, which holds the room's row lock.
 */
record RoomEventLog(Connection connection, RoomId room) {

  private static final Sql INSERT_EVENT = Sql.of("insert_event");
  private static final Sql LIST_EVENTS = Sql.of("list_events");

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
    INSERT_EVENT
        .on(connection)
        .set("kind", kind)
        .set("user_id", user)
        .set("by_user_id", by)
        .set("name", name)
        .set("now", now)
        .set("room_id", room)
        .set("kept", RoomEvent.MAX_RETAINED)
        .update();
    new StoreEvent.RoomEventsAdded(room, kind, List.of(user), by.equals(user) ? null : by, name)
        .publish(connection);
  }

  /** Returns the newest events that follow a message in this range, newest first. */
  List<RoomEvent> list(long fromSeq, long toSeq, int limit) throws SQLException {
    return LIST_EVENTS
        .on(connection)
        .set("room_id", room)
        .set("from_seq", fromSeq)
        .set("to_seq", toSeq)
        .set("limit", limit)
        .all(Query.mapTo(RoomEvent.class));
  }
}
