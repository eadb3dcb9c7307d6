package io.kodama.feature.moderation;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Bans from rooms, which {@link MembershipChange} enforces. Each write is one transaction. */
public record BanStore(Database database) {

  static final Sql DELETE_EXPIRED = Sql.of("delete_expired");
  static final Sql ERASE_USER = Sql.of("erase_user");
  private static final Sql UPSERT = Sql.of("upsert_ban");
  private static final Sql DELETE = Sql.of("delete_ban");
  private static final Sql LIST_ROOM_BANS = Sql.of("list_room_bans");
  private static final Sql LIST_USER_BANS = Sql.of("list_user_bans");

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Ban(UserId userId, @Nullable Instant until) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ExportedBan(RoomId roomId, Instant bannedAt, @Nullable Instant until) {}

  /** Bans a user, or changes the end of their ban, and removes them from the room. */
  RemoveMemberResult ban(RoomId room, Ban ban, Actor by, Instant now) {
    UserId user = ban.userId();
    return database.transact(
        "ban a user from room " + room,
        connection -> {
          MembershipChange membership = new MembershipChange(connection, room, user);
          if (UPSERT
              .on(connection)
              .set("room_id", room)
              .set("user_id", user)
              .set("until", ban.until())
              .set("now", now)
              .updateAny()) {
            new AuditLogWriter(connection, by, now)
                .add(
                    Action.USER_BANNED
                        .on(user)
                        .in(room)
                        .withDetail(room.toString())
                        .with("expires_at", ban.until()));
          }
          return membership.remove(Objects.requireNonNullElse(by.userId(), user), now);
        });
  }

  void lift(RoomId room, UserId user, Actor by, Instant now) {
    database.transact(
        "lift a ban from room " + room,
        connection -> {
          if (DELETE.on(connection).set("room_id", room).set("user_id", user).updateAny()) {
            new AuditLogWriter(connection, by, now)
                .add(Action.USER_UNBANNED.on(user).in(room).withDetail(room.toString()));
          }
          return true;
        });
  }

  /** Returns the active bans of the users that the viewer may see, newest first. */
  List<Ban> list(RoomId room, UserId viewer) {
    return database
        .query(LIST_ROOM_BANS)
        .set("room_id", room)
        .set("viewer", viewer)
        .all(row -> new Ban(new UserId(row.getLong(1)), SqlValues.instantOrNull(row, 2)));
  }

  List<ExportedBan> export(UserId user) {
    return database
        .query(LIST_USER_BANS)
        .set("user_id", user)
        .all(
            row ->
                new ExportedBan(
                    new RoomId(row.getLong(1)),
                    SqlValues.instant(row, 2),
                    SqlValues.instantOrNull(row, 3)));
  }
}
