package io.kodama.core.room;

import io.kodama.core.store.RoomStore.Added;
import io.kodama.core.store.RoomStore.Removed;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.UserStore;
import io.kodama.model.Role;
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

/** Changes one user's membership in one room, in a transaction that holds the room's row lock. */
public final class MembershipChange {

  private static final Sql LOCK_ROOM = Sql.of("rooms", "lock_room");
  private static final Sql USER_EXISTS = Sql.of("users", "users_by_ids");
  private static final Sql MEMBER_ROLE = Sql.of("rooms", "member_role");
  private static final Sql PUT_MEMBER = Sql.of("rooms", "put_member");
  private static final Sql SET_ROLE = Sql.of("rooms", "set_role");
  private static final Sql REMOVE_MEMBER = Sql.of("rooms", "remove_member");
  private static final Sql COUNT_MEMBERS = Sql.of("rooms", "count_members");
  private static final Sql PASS_OWNERSHIP = Sql.of("rooms", "pass_ownership");

  private final Connection connection;
  private final RoomId room;
  private final UserId user;
  private final boolean roomExists;

  /** Locks the room's row. */
  public MembershipChange(Connection connection, RoomId room, UserId user) throws SQLException {
    this.connection = connection;
    this.room = room;
    this.user = user;
    try (Query statement = LOCK_ROOM.on(connection)) {
      statement.set("room_id", room.value());
      roomExists = statement.one(row -> row.getLong(1)).isPresent();
    }
  }

  private record Place(Role role, boolean left) {}

  /** Adds the user as a member. An existing member keeps the current role. */
  public Added join(UserId by, Instant now) throws SQLException {
    Optional<Place> place = place();
    return place.isPresent() && !place.get().left() ? Added.UNCHANGED : add(Role.MEMBER, by, now);
  }

  Added put(Role role, UserId by, Instant now) throws SQLException {
    Optional<Place> place = place();
    return place.isPresent() && !place.get().left()
        ? change(place.get().role(), role)
        : add(role, by, now);
  }

  private Added add(Role role, UserId by, Instant now) throws SQLException {
    if (!roomExists || !userExists()) {
      return Added.UNKNOWN_USER;
    }
    try (Query statement = PUT_MEMBER.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      statement.set("role", SqlValues.word(role));
      statement.set("now", now);
      statement.update();
    }
    count(1);
    new RoomEvents(connection, room).joined(user, by, now);
    return Added.ADDED;
  }

  public Removed remove(UserId by, Instant now) throws SQLException {
    Optional<Place> place = place();
    if (place.isEmpty() || place.get().left()) {
      return new Removed.NotMember();
    }
    try (Query statement = REMOVE_MEMBER.on(connection)) {
      statement.set("now", now);
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      statement.update();
    }
    count(-1);
    new RoomEvents(connection, room).left(user, by, now);
    return new Removed.Left(place.get().role() == Role.OWNER ? passOwnership() : Optional.empty());
  }

  private Optional<UserId> passOwnership() throws SQLException {
    try (Query statement = PASS_OWNERSHIP.on(connection)) {
      statement.set("room_id", room.value());
      return statement.one(row -> new UserId(row.getLong(1)));
    }
  }

  private Added change(Role present, Role role) throws SQLException {
    if (present == role) {
      return Added.UNCHANGED;
    }
    if (present == Role.OWNER) {
      return Added.OWNS_IT;
    }
    try (Query statement = SET_ROLE.on(connection)) {
      statement.set("role", SqlValues.word(role));
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      statement.update();
    }
    return Added.ROLE_CHANGED;
  }

  private Optional<Place> place() throws SQLException {
    try (Query statement = MEMBER_ROLE.on(connection)) {
      statement.set("room_id", room.value());
      statement.set("user_id", user.value());
      return statement.one(
          row -> new Place(Rows.role(row.getString(1)), SqlValues.instantOrNull(row, 2) != null));
    }
  }

  private boolean userExists() throws SQLException {
    try (Query statement = USER_EXISTS.on(connection)) {
      statement.setLongs("user_ids", List.of(user), UserId::value);
      return statement.one(UserStore::readUser).filter(found -> !found.isFormer()).isPresent();
    }
  }

  private void count(int change) throws SQLException {
    try (Query statement = COUNT_MEMBERS.on(connection)) {
      statement.set("change", change);
      statement.set("room_id", room.value());
      statement.update();
    }
  }
}
