package io.kodama.feature.signin.oidc;

import io.kodama.core.room.MembershipChange;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.RemoveMemberResult;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The rooms that an identity's groups are mapped to. Each is a source of the user's membership,
 * like a linked user group. A user who has left such a room is not added again.
 */
public record MappedRoomStore(Database database) {

  private static final Sql REFERENCE_USER = Sql.of(MembershipChange.class, "reference_user");
  private static final Sql LOCK_ROOMS = Sql.of("lock_rooms_of_identity");
  private static final Sql SET_ROOMS = Sql.of("set_rooms_of_identity");

  /** The memberships that began and ended. */
  public record Changes(List<RoomId> joined, Map<RoomId, RemoveMemberResult> left) {}

  /** Replaces the rooms of an identity and updates the memberships, in one transaction. */
  public Changes replace(long identity, UserId user, List<RoomId> rooms, Instant now) {
    return database.transact(
        "sync the rooms of an identity",
        connection -> {
          REFERENCE_USER.on(connection).set("user_id", user).run();
          List<RoomId> before =
              LOCK_ROOMS
                  .on(connection)
                  .set("identity_id", identity)
                  .all(row -> new RoomId(row.getLong(1)));
          Changes changes = new Changes(new ArrayList<>(), new HashMap<>());
          List<RoomId> granted = new ArrayList<>(rooms);
          if (!store(connection, identity, granted)) {
            return changes; // The identity was unlinked concurrently.
          }
          for (RoomId room : differenceInLockOrder(before, rooms)) {
            MembershipChange change = new MembershipChange(connection, room, user);
            if (before.contains(room)) {
              change.removeIfWithoutSource(now).ifPresent(left -> changes.left().put(room, left));
              continue;
            }
            PutMemberResult result = change.joinViaGroup(now);
            if (result == PutMemberResult.ADDED) {
              changes.joined().add(room);
            } else if (result != PutMemberResult.UNCHANGED) {
              granted.remove(room); // The next sign-in tries again, for example after a ban.
              store(connection, identity, granted);
            }
          }
          return changes;
        });
  }

  private static boolean store(Connection connection, long identity, List<RoomId> rooms)
      throws SQLException {
    return SET_ROOMS
        .on(connection)
        .set("identity_id", identity)
        .setLongs("room_ids", rooms, RoomId::value)
        .updateAny();
  }

  private static List<RoomId> differenceInLockOrder(List<RoomId> before, List<RoomId> after) {
    return Stream.concat(before.stream(), after.stream())
        .filter(room -> before.contains(room) != after.contains(room))
        .sorted(Comparator.comparingLong(RoomId::value))
        .toList();
  }
}
