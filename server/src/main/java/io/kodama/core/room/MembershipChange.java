package io.kodama.core.room;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.core.store.RoomStore.SetDirectResult;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Changes one user's membership in one room, in a transaction that holds the room's row lock.
 *
 * <p>A membership has a role and, independently, one or more sources. It is <em>direct</em> if the
 * user joined or was added. Otherwise it ends when the view {@code room_group_sources} has no row
 * for it. Only {@link #setDirect} changes whether an existing membership is direct.
 */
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
  private static final Sql SET_VIA_GROUP = Sql.of("set_via_group");
  private static final Sql HAS_GROUP_SOURCE = Sql.of("has_group_source");

  private final Connection connection;
  private final RoomId room;
  private final UserId user;
  private final boolean roomExists;
  private final boolean isChannel;

  /** Locks the room's row. */
  public MembershipChange(Connection connection, RoomId room, UserId user) throws SQLException {
    this.connection = connection;
    this.room = room;
    this.user = user;
    REFERENCE_USER.on(connection).set("user_id", user).run();
    Optional<Boolean> channel =
        LOCK_ROOM.on(connection).set("room_id", room).one(row -> row.getBoolean(2));
    roomExists = channel.isPresent();
    isChannel = channel.orElse(false);
  }

  private record MembershipRow(Role role, boolean viaGroup) {}

  /** Adds the user as a direct member, unless banned. An existing membership is unchanged. */
  public PutMemberResult join(UserId by, Instant now) throws SQLException {
    return findMembership().isPresent()
        ? PutMemberResult.UNCHANGED
        : add(new MembershipRow(Role.MEMBER, false), by, now);
  }

  /** Like {@link #join}, for a group source that the caller stores in the same transaction. */
  public PutMemberResult joinViaGroup(Instant now) throws SQLException {
    return findMembership().isPresent()
        ? PutMemberResult.UNCHANGED
        : add(new MembershipRow(Role.MEMBER, true), user, now);
  }

  Optional<PutMemberResult> joinChannel(Instant now) throws SQLException {
    return isChannel ? Optional.of(join(user, now)) : Optional.empty();
  }

  PutMemberResult put(Role role, UserId by, Instant now) throws SQLException {
    return findMembership().isPresent()
        ? changeRole(role, now)
        : add(new MembershipRow(role, false), by, now);
  }

  private PutMemberResult add(MembershipRow membership, UserId by, Instant now)
      throws SQLException {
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
        .set("role", membership.role())
        .set("via_group", membership.viaGroup())
        .set("now", now)
        .update();
    adjustMemberCount(1);
    new RoomEventLog(connection, room).recordJoin(user, by, now);
    audit(Action.MEMBER_ADDED.on(user).with("role", membership.role()), by, now);
    return PutMemberResult.ADDED;
  }

  public RemoveMemberResult remove(UserId by, Instant now) throws SQLException {
    Optional<MembershipRow> membership = findMembership();
    if (membership.isEmpty()) {
      return new RemoveMemberResult.NotMember();
    }
    REMOVE_MEMBER.on(connection).set("now", now).set("room_id", room).set("user_id", user).update();
    adjustMemberCount(-1);
    new RoomEventLog(connection, room).recordLeave(user, by, now);
    audit(Action.MEMBER_REMOVED.on(user).changed("role", membership.get().role(), null), by, now);
    return new RemoveMemberResult.Left(
        membership.get().role() == Role.OWNER
            ? passOwnership(connection, room, now)
            : Optional.empty());
  }

  /** Removes a member who has no source left. Returns empty if nothing changed. */
  public Optional<RemoveMemberResult> removeIfWithoutSource(Instant now) throws SQLException {
    return findMembership().filter(MembershipRow::viaGroup).isPresent() && !hasGroupSource()
        ? Optional.of(remove(user, now))
        : Optional.empty();
  }

  SetDirectResult setDirect(boolean direct, Instant now) throws SQLException {
    Optional<MembershipRow> membership = findMembership();
    if (membership.isEmpty()) {
      return SetDirectResult.NOT_MEMBER;
    }
    if (membership.get().viaGroup() != direct) {
      return SetDirectResult.UNCHANGED;
    }
    if (!direct && !hasGroupSource()) {
      return SetDirectResult.ONLY_SOURCE;
    }
    SET_VIA_GROUP
        .on(connection)
        .set("via_group", !direct)
        .set("room_id", room)
        .set("user_id", user)
        .update();
    audit(Action.MEMBER_SOURCE_CHANGED.on(user).changed("direct", !direct, direct), user, now);
    return SetDirectResult.CHANGED;
  }

  private boolean hasGroupSource() throws SQLException {
    return HAS_GROUP_SOURCE.on(connection).set("room_id", room).set("user_id", user).exists();
  }

  /** Promotes and returns the successor, if any, of a removed owner. The room must be locked. */
  public static Optional<UserId> passOwnership(Connection connection, RoomId room, Instant now)
      throws SQLException {
    record Successor(UserId user, String formerRole) {}
    Optional<Successor> successor =
        PROMOTE_SUCCESSOR
            .on(connection)
            .set("room_id", room)
            .one(row -> new Successor(new UserId(row.getLong(1)), row.getString(2)));
    if (successor.isPresent()) {
      new AuditLogWriter(connection, now)
          .add(
              Action.MEMBER_ROLE_CHANGED
                  .on(successor.get().user())
                  .in(room)
                  .changed("role", successor.get().formerRole(), Role.OWNER));
    }
    return successor.map(Successor::user);
  }

  PutMemberResult changeRole(Role role, Instant now) throws SQLException {
    Role current = findMembership().map(MembershipRow::role).orElse(null);
    if (current == null) {
      return PutMemberResult.UNKNOWN_USER;
    }
    if (current == role) {
      return PutMemberResult.UNCHANGED;
    }
    if (current == Role.OWNER) {
      return PutMemberResult.OWNS_IT;
    }
    SET_ROLE.on(connection).set("role", role).set("room_id", room).set("user_id", user).update();
    audit(Action.MEMBER_ROLE_CHANGED.on(user).changed("role", current, role), user, now);
    return PutMemberResult.ROLE_CHANGED;
  }

  private Optional<MembershipRow> findMembership() throws SQLException {
    return LOCK_MEMBERSHIP
        .on(connection)
        .set("room_id", room)
        .set("user_id", user)
        .one(row -> new MembershipRow(Rows.role(row.getString(1)), row.getBoolean(2)));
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

  private void audit(AuditEvent event, UserId by, Instant now) throws SQLException {
    new AuditLogWriter(connection, AuditScope.currentActorOr(by), now).add(event.in(room));
  }
}
