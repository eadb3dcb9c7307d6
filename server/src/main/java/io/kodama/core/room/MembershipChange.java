package io.kodama.core.room;

import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Changes one user's membership in one room, in a transaction that holds the room's row lock. */
public final class MembershipChange {

  private static final Sql REFERENCE_USER = Sql.of("reference_user");
  private static final Sql LOCK_ROOM = Sql.of("lock_room");
  private static final Sql FIND_USERS_BY_IDS = Sql.of(UserStore.class, "find_users_by_ids");
  private static final Sql LOCK_MEMBERSHIP = Sql.of("lock_membership");
  private static final Sql UPSERT_MEMBER = Sql.of("upsert_member");
  private static final Sql SET_ROLE = Sql.of("set_role");
  private static final Sql REMOVE_MEMBER = Sql.of("remove_member");
  private static final Sql ADJUST_MEMBER_COUNT = Sql.of("adjust_member_count");
  private static final Sql PROMOTE_SUCCESSOR = Sql.of("promote_successor");
  private static final Sql IS_BANNED = Sql.of("is_banned");
  private static final Sql DETACH_FROM_GROUPS = Sql.of("detach_from_groups");

  private final Connection connection;
  private final RoomId room;
  private final UserId user;
  private final boolean roomExists;

  /** Locks the room's row. */
  public MembershipChange(Connection connection, RoomId room, UserId user) throws SQLException {
    this.connection = connection;
    this.room = room;
    this.user = user;
    REFERENCE_USER.on(connection).set("user_id", user).run();
    roomExists = LOCK_ROOM.on(connection).set("room_id", room).exists();
  }

  private record MembershipRow(Role role, boolean left) {}

  /** Adds the user as a member, unless banned. An existing member keeps the current role. */
  public PutMemberResult join(UserId by, Instant now) throws SQLException {
    Optional<MembershipRow> membership = findMembership();
    return membership.isPresent() && !membership.get().left()
        ? changeRole(membership.get().role(), membership.get().role())
        : add(Role.MEMBER, by, now);
  }

  PutMemberResult put(Role role, UserId by, Instant now) throws SQLException {
    Optional<MembershipRow> membership = findMembership();
    return membership.isPresent() && !membership.get().left()
        ? changeRole(membership.get().role(), role)
        : add(role, by, now);
  }

  private PutMemberResult add(Role role, UserId by, Instant now) throws SQLException {
    if (!roomExists || !userExists()) {
      return PutMemberResult.UNKNOWN_USER;
    }
    if (IS_BANNED
        .on(connection)
        .set("room_id", room)
        .set("user_id", user)
        .single(row -> row.getBoolean(1))) {
      return PutMemberResult.BANNED;
    }
    UPSERT_MEMBER
        .on(connection)
        .set("room_id", room)
        .set("user_id", user)
        .set("role", role)
        .set("now", now)
        .update();
    adjustMemberCount(1);
    new RoomEventLog(connection, room).recordJoin(user, by, now);
    return PutMemberResult.ADDED;
  }

  public RemoveMemberResult remove(UserId by, Instant now) throws SQLException {
    Optional<MembershipRow> membership = findMembership();
    if (membership.isEmpty() || membership.get().left()) {
      return new RemoveMemberResult.NotMember();
    }
    REMOVE_MEMBER.on(connection).set("now", now).set("room_id", room).set("user_id", user).update();
    adjustMemberCount(-1);
    new RoomEventLog(connection, room).recordLeave(user, by, now);
    return new RemoveMemberResult.Left(
        membership.get().role() == Role.OWNER ? passOwnership() : Optional.empty());
  }

  /** See {@link PostgresRoomStore#detachFromGroups}. */
  boolean detachFromGroups() throws SQLException {
    return DETACH_FROM_GROUPS.on(connection).set("room_id", room).set("user_id", user).updateAny();
  }

  private Optional<UserId> passOwnership() throws SQLException {
    return PROMOTE_SUCCESSOR
        .on(connection)
        .set("room_id", room)
        .one(row -> new UserId(row.getLong(1)));
  }

  private PutMemberResult changeRole(Role current, Role role) throws SQLException {
    detachFromGroups();
    if (current == role) {
      return PutMemberResult.UNCHANGED;
    }
    if (current == Role.OWNER) {
      return PutMemberResult.OWNS_IT;
    }
    SET_ROLE.on(connection).set("role", role).set("room_id", room).set("user_id", user).update();
    return PutMemberResult.ROLE_CHANGED;
  }

  private Optional<MembershipRow> findMembership() throws SQLException {
    return LOCK_MEMBERSHIP
        .on(connection)
        .set("room_id", room)
        .set("user_id", user)
        .one(
            row ->
                new MembershipRow(
                    Rows.role(row.getString(1)), SqlValues.instantOrNull(row, 2) != null));
  }

  private boolean userExists() throws SQLException {
    return FIND_USERS_BY_IDS
        .on(connection)
        .setLongs("user_ids", List.of(user), UserId::value)
        .one(UserStore::readUser)
        .filter(found -> !found.isDeleted())
        .isPresent();
  }

  private void adjustMemberCount(int delta) throws SQLException {
    ADJUST_MEMBER_COUNT.on(connection).set("change", delta).set("room_id", room).update();
  }
}
