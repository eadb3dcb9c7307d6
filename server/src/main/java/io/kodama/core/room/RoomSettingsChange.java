package io.kodama.core.room;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.StoreEvent;
import io.kodama.model.PostsFrom;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Updates the settings of a room, and audits the old and new values in the same transaction. */
public record RoomSettingsChange(Database database, RoomId room) {

  private static final Sql LOCK_SETTINGS = Sql.of("lock_settings");
  private static final Sql MAKE_PRIVATE = Sql.of("make_private");
  private static final Sql SET_DATA = Sql.of("set_data");

  private record Settings(
      @Nullable String name,
      String topic,
      PostsFrom postsFrom,
      boolean membersManage,
      String eventsFrom,
      int slowMode,
      Instant readAt,
      String roomType,
      @Nullable String data) {}

  /**
   * Runs the update, which returns whether it changed anything. Returns false for an unknown room.
   */
  public boolean apply(Database.Work<Boolean> update) {
    return database.transact(
        "change the settings of room " + room, connection -> apply(connection, update));
  }

  private boolean apply(Connection connection, Database.Work<Boolean> update) throws SQLException {
    Optional<Settings> before = lock(connection);
    if (before.isEmpty() || !update.run(connection)) {
      return false;
    }
    Settings after = lock(connection).orElseThrow();
    AuditEvent event = toEvent(before.get(), after);
    if (!event.changes().isEmpty()) {
      new AuditLogWriter(connection, after.readAt()).add(event);
    }
    return true;
  }

  /** Turns a channel into a group. Returns false for any other room. */
  public boolean makePrivate() {
    return apply(
        connection -> {
          boolean changed = MAKE_PRIVATE.on(connection).set("room_id", room).updateAny();
          if (changed) {
            new StoreEvent.RoomMadePrivate(room).publish(connection);
          }
          return changed;
        });
  }

  /**
   * Replaces the application data of a group or a channel, in the caller's transaction. Null
   * removes it. Returns whether it changed.
   */
  public boolean setData(Connection connection, @Nullable String data) throws SQLException {
    return apply(
        connection,
        _ -> SET_DATA.on(connection).set("room_id", room).set("data", data).updateAny());
  }

  /** Locks the room until the caller's transaction ends, and returns its application data. */
  public Optional<String> lockData(Connection connection) throws SQLException {
    return lock(connection).map(Settings::data);
  }

  private AuditEvent toEvent(Settings before, Settings after) {
    AuditEvent event =
        before.slowMode() == after.slowMode()
            ? Action.ROOM_CHANGED.on(room)
            : Action.SLOW_MODE_CHANGED.on(room).withDetail(Integer.toString(after.slowMode()));
    if (!Objects.equals(before.data(), after.data())) {
      event = event.changed("data");
    }
    // Like a message, a topic is only for the room's members.
    return (before.topic().equals(after.topic()) ? event : event.changed("topic"))
        .in(room)
        .changed("room_type", before.roomType(), after.roomType())
        .changed("name", before.name(), after.name())
        .changed("posts_from", before.postsFrom(), after.postsFrom())
        .changed("members_manage", before.membersManage(), after.membersManage())
        .changed("events_from", before.eventsFrom(), after.eventsFrom())
        .changed("slow_mode_s", before.slowMode(), after.slowMode());
  }

  private Optional<Settings> lock(Connection connection) throws SQLException {
    return LOCK_SETTINGS
        .on(connection)
        .set("room_id", room)
        .one(
            row ->
                new Settings(
                    row.getString("name"),
                    row.getString("topic"),
                    PostsFrom.of(row.getBoolean("admins_only")),
                    row.getBoolean("members_manage"),
                    row.getString("events_from"),
                    row.getInt("slow_mode_s"),
                    SqlValues.instant(row, "read_at"),
                    row.getString("room_type"),
                    row.getString("data")));
  }
}
