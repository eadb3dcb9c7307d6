package io.kodama.feature.compliance;

import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Legal holds on a room or on a user's messages. Holds are invisible to users. Held messages can be
 * edited, deleted and expired as usual, but their previous content is retained for export by
 * administrators until the last applicable hold is released. Triggers preserve the held data,
 * regardless of which statement or server would remove it.
 */
public record LegalHoldStore(ChatDatabase database) {

  private static final Sql FIND_ROOM_NAME = Sql.of("find_room_name");
  private static final Sql FIND_USER_NAME = Sql.of("find_user_name");
  private static final Sql INSERT_HOLD = Sql.of("insert_hold");
  private static final Sql LIST = Sql.of("list_holds");
  private static final Sql FIND = Sql.of("find_hold");
  private static final Sql RELEASE = Sql.of("release_hold");
  private static final Sql LOCK_NEXT_RELEASED_HOLD = Sql.of("lock_next_released_hold");
  private static final Sql DELETE_HELD_MESSAGES = Sql.of("delete_held_messages");
  private static final Sql DELETE_HELD_FILES = Sql.of("delete_held_files");
  private static final Sql DELETE_HELD_RESPONSES = Sql.of("delete_held_responses");
  private static final Sql DELETE_HOLD = Sql.of("delete_hold");

  /** Small enough that each transaction takes only tens of milliseconds. */
  private static final int BATCH_SIZE = 2_000;

  /** Places a hold on a room. Returns empty if the room does not exist. */
  public Optional<LegalHold> create(RoomId room, String reason, Actor by, Instant now) {
    return database.transact(
        "place a legal hold on room " + room,
        connection -> {
          Optional<String> name =
              FIND_ROOM_NAME.on(connection).set("room_id", room).one(row -> row.getString(1));
          return name.isEmpty()
              ? Optional.empty()
              : Optional.of(add(connection, room, null, name.get(), reason, by, now));
        });
  }

  /** Places a hold on a user. Returns empty if the user does not exist. */
  public Optional<LegalHold> create(UserId user, String reason, Actor by, Instant now) {
    return database.transact(
        "place a legal hold on user " + user,
        connection -> {
          Optional<String> name =
              FIND_USER_NAME.on(connection).set("user_id", user).one(row -> row.getString(1));
          return name.isEmpty()
              ? Optional.empty()
              : Optional.of(add(connection, null, user, name.get(), reason, by, now));
        });
  }

  private static LegalHold add(
      Connection connection,
      @Nullable RoomId room,
      @Nullable UserId user,
      String name,
      String reason,
      Actor by,
      Instant now)
      throws SQLException {
    LegalHold hold =
        INSERT_HOLD
            .on(connection)
            .setOrNull("room_id", room == null ? null : room.value())
            .setOrNull("user_id", user == null ? null : user.value())
            .set("name", name)
            .set("reason", reason)
            .set("now", now)
            .single(Query.mapTo(LegalHold.class));
    new AuditLogWriter(connection, by, now)
        .add(hold.auditEvent(ComplianceAction.HOLD_MADE).withDetail(reason));
    return hold;
  }

  /** Returns the active holds, newest first. */
  public List<LegalHold> list() {
    return database.query(LIST).all(Query.mapTo(LegalHold.class));
  }

  public Optional<LegalHold> find(long holdId) {
    return database.autocommit("find legal hold " + holdId, connection -> find(connection, holdId));
  }

  private static Optional<LegalHold> find(Connection connection, long holdId) throws SQLException {
    return FIND.on(connection).set("hold_id", holdId).one(Query.mapTo(LegalHold.class));
  }

  /**
   * Releases a hold. Data that only this hold retained is deleted soon afterwards.
   *
   * @return false if there is no such active hold
   */
  public boolean release(long holdId, Actor by, Instant now) {
    return database.transact(
        "release legal hold " + holdId,
        connection -> {
          Optional<LegalHold> hold = find(connection, holdId);
          int released = RELEASE.on(connection).set("hold_id", holdId).set("now", now).update();
          if (hold.isEmpty() || released == 0) {
            return false;
          }
          new AuditLogWriter(connection, by, now)
              .add(hold.get().auditEvent(ComplianceAction.HOLD_RELEASED));
          return true;
        });
  }

  private record ReleasedHold(long holdId, @Nullable Long room, @Nullable Long user) {}

  /**
   * Deletes a batch of the data that only released holds retained. Returns whether more work may
   * remain.
   */
  public static boolean sweep(Connection connection) throws SQLException {
    Optional<ReleasedHold> next =
        LOCK_NEXT_RELEASED_HOLD
            .on(connection)
            .one(
                row ->
                    new ReleasedHold(
                        row.getLong(1),
                        SqlValues.longOrNull(row, 2),
                        SqlValues.longOrNull(row, 3)));
    if (next.isEmpty()) {
      return false;
    }
    int messages = deleteBatch(DELETE_HELD_MESSAGES, next.get(), connection);
    int files = deleteBatch(DELETE_HELD_FILES, next.get(), connection);
    int responses = DELETE_HELD_RESPONSES.on(connection).set("limit", BATCH_SIZE).update();
    int texts = HeldTextStore.DELETE_RELEASED.on(connection).update();
    if (messages + files + responses + texts < BATCH_SIZE) {
      DELETE_HOLD.on(connection).set("hold_id", next.get().holdId()).update();
    }
    return true;
  }

  private static int deleteBatch(Sql sql, ReleasedHold hold, Connection connection)
      throws SQLException {
    return sql.on(connection)
        .setOrNull("room_id", hold.room())
        .setOrNull("user_id", hold.user())
        .set("limit", BATCH_SIZE)
        .update();
  }

  /**
   * A legal hold.
   *
   * @param roomId null for a hold on a user
   * @param userId null for a hold on a room
   * @param name the name of the room or user when the hold began
   */
  public record LegalHold(
      long holdId,
      @Nullable RoomId roomId,
      @Nullable UserId userId,
      String name,
      String reason,
      Instant createdAt) {

    /** Omits {@link #name}, which would outlive the erasure of a user. */
    AuditEvent auditEvent(ComplianceAction action) {
      return roomId == null ? action.on(String.valueOf(userId)) : action.on(roomId).in(roomId);
    }
  }
}
