package io.kodama.core.user;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Set;

/** Searches the members of a user's rooms by name. Thread-safe and blocking. */
record MemberSearch(ChatDatabase database, UserId viewer) {
  private static final Sql HAS_MANY_MEMBERS = Sql.of("has_many_members");
  private static final Sql FILTER_MEMBERS = Sql.of("filter_members");
  private static final Sql SEARCH_MEMBERS = Sql.of("search_members");
  private static final Sql LIST_OWN_ROOMS = Sql.of("list_own_rooms");
  private static final Sql IS_MEMBER = Sql.of("is_member");

  /** Up to this many members, reading them all is as cheap as the index of names. */
  private static final int MAX_SCANNED_MEMBERS = 200;

  /** The number of users to fetch from the index of names for each result. */
  private static final int CANDIDATES_PER_RESULT = 4;

  /** Searches the viewer and the members of all of the viewer's rooms. */
  List<User> inOwnRooms(String text, int limit) {
    List<RoomId> rooms =
        database.query(LIST_OWN_ROOMS).set("viewer", viewer).all(row -> new RoomId(row.getLong(1)));
    return search(rooms, text, limit);
  }

  /** Returns nothing unless the viewer is a member. */
  List<User> inRoom(RoomId room, String text, int limit) {
    return database.query(IS_MEMBER).set("viewer", viewer).set("room_id", room).exists()
        ? search(List.of(room), text, limit)
        : List.of();
  }

  /** In large rooms, the best matches among all users usually include enough members. */
  private List<User> search(List<RoomId> rooms, String text, int limit) {
    if (query(HAS_MANY_MEMBERS, rooms)
        .set("count", MAX_SCANNED_MEMBERS)
        .single(row -> row.getBoolean(1))) {
      List<User> candidates = new UserStore(database).search(text, CANDIDATES_PER_RESULT * limit);
      Set<UserId> members =
          Set.copyOf(
              query(FILTER_MEMBERS, rooms)
                  .setLongs("user_ids", candidates, user -> user.userId().value())
                  .all(row -> new UserId(row.getLong(1))));
      if (members.size() >= limit || candidates.size() < CANDIDATES_PER_RESULT * limit) {
        return candidates.stream()
            .filter(user -> members.contains(user.userId()))
            .limit(limit)
            .toList();
      }
    }
    return query(SEARCH_MEMBERS, rooms)
        .set("viewer", viewer)
        .set("part", NameSearchKey.normalizeQuery(text))
        .set("limit", limit)
        .all(UserStore::readUser);
  }

  private PooledQuery query(Sql sql, List<RoomId> rooms) {
    return database.query(sql).setLongs("room_ids", rooms, RoomId::value);
  }
}
