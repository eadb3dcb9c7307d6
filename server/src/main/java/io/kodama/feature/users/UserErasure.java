package io.kodama.feature.users;

import io.kodama.core.feature.Feature;
import io.kodama.core.room.MembershipChange;
import io.kodama.feature.users.UserAdminStore.Departure;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Erases a user's data. Bound to one connection. */
final class UserErasure {

  private static final Sql LIST_ROOMS_TO_LEAVE = Sql.of("list_rooms_to_leave");
  private static final Sql ANONYMIZE_USER = Sql.of("anonymize_user");
  private static final Sql DELETE_PERSONAL_DATA = Sql.of("delete_personal_data");
  private static final Sql LIST_ALL_USER_ROOMS = Sql.of("list_all_user_rooms");

  private final Connection connection;
  private final UserId user;

  UserErasure(Connection connection, UserId user) {
    this.connection = connection;
    this.user = user;
  }

  /** Removes the user from all groups and channels. Those that the user owned get a new owner. */
  List<Departure> leaveRooms(Instant now) throws SQLException {
    List<Departure> departures = new ArrayList<>();
    for (RoomId room : queryRooms(LIST_ROOMS_TO_LEAVE)) {
      MembershipChange change = new MembershipChange(connection, room, user);
      departures.add(new Departure(room, change.remove(user, now)));
    }
    return departures;
  }

  /** Returns the rooms of which the user is or was a member. */
  List<RoomId> listAllRooms() throws SQLException {
    return queryRooms(LIST_ALL_USER_ROOMS);
  }

  private List<RoomId> queryRooms(Sql sql) throws SQLException {
    return sql.on(connection).set("user_id", user).all(row -> new RoomId(row.getLong(1)));
  }

  /** Deletes the user's data, and leaves an anonymous account for the messages. Idempotent. */
  void anonymize(List<Sql> featureStatements) throws SQLException {
    for (Sql sql : featureStatements) {
      sql.on(connection).set("user_id", user).update();
    }
    for (Sql sql : List.of(ANONYMIZE_USER, DELETE_PERSONAL_DATA)) {
      sql.on(connection).set("user_id", user).update();
    }
  }

  static List<Sql> statementsOf(List<Feature> features) {
    return features.stream().flatMap(feature -> feature.userErasureStatements().stream()).toList();
  }
}
