package io.kodama.core.room;

import io.kodama.core.store.RoomStore.Created;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.SearchKey;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates rooms in a transaction. It uses the same four statements for one room or a thousand, with
 * a few members or 100,000.
 *
 * <p>Two users have one direct room. If two transactions create it concurrently, the unique index
 * decides: the second waits for the first to commit and then reads that room.
 */
final class RoomCreation {

  private static final Sql EXISTING_USERS = Sql.of("rooms", "existing_users");
  private static final Sql INSERT_ROOMS = Sql.of("rooms", "insert_rooms");
  private static final Sql INSERT_MEMBERS = Sql.of("rooms", "insert_members");
  private static final Sql FIND_DIRECT = Sql.of("rooms", "find_direct_rooms");

  private final Connection connection;

  RoomCreation(Connection connection) {
    this.connection = connection;
  }

  /** The two users of a direct room, lower ID first. */
  record Pair(long low, long high) {
    static Pair of(UserId one, UserId other) {
      return new Pair(Math.min(one.value(), other.value()), Math.max(one.value(), other.value()));
    }
  }

  /** A room with its distinct members, owner first. */
  private record Plan(NewRoom wanted, List<UserId> members, @Nullable Pair pair) {

    static Plan of(NewRoom room) {
      SequencedSet<UserId> members = new LinkedHashSet<>();
      if (room.owner() != null) {
        members.add(room.owner());
      }
      members.addAll(room.members());
      if (room.type() != RoomType.DIRECT) {
        return new Plan(room, List.copyOf(members), null);
      }
      if (members.size() != 2) {
        throw new IllegalArgumentException("a direct room has two members, not " + members.size());
      }
      return new Plan(room, List.copyOf(members), Pair.of(members.getFirst(), members.getLast()));
    }

    RoomId id() {
      return wanted.roomId();
    }

    @Nullable Long low() {
      return pair == null ? null : pair.low();
    }

    @Nullable Long high() {
      return pair == null ? null : pair.high();
    }

    Created created() {
      Instant now = Instant.ofEpochMilli(wanted.now().toEpochMilli());
      return new Created.New(
          new Room(id(), wanted.type(), wanted.name(), members.size(), 0, 0, now), members);
    }
  }

  private record NewMember(RoomId room, UserId user, Role role, Instant now) {}

  /**
   * Returns one result per room, in order. Rooms with unknown users are skipped; the others are
   * created.
   */
  List<Created> run(List<NewRoom> rooms) throws SQLException {
    List<Plan> plans = rooms.stream().map(Plan::of).toList();
    Set<UserId> known = existingUsers(plans);
    List<Plan> possible = plans.stream().filter(plan -> known.containsAll(plan.members())).toList();
    Set<RoomId> made = insertRooms(possible);
    insertMembers(possible.stream().filter(plan -> made.contains(plan.id())).toList());
    Map<Pair, Room> standing =
        findDirect(
            possible.stream()
                .filter(plan -> !made.contains(plan.id()))
                .map(plan -> Objects.requireNonNull(plan.pair()))
                .toList());
    List<Created> results = new ArrayList<>(plans.size());
    for (Plan plan : plans) {
      List<UserId> unknown = plan.members().stream().filter(user -> !known.contains(user)).toList();
      if (!unknown.isEmpty()) {
        results.add(new Created.UnknownUsers(unknown));
      } else if (made.contains(plan.id())) {
        results.add(plan.created());
      } else {
        results.add(new Created.Existing(Objects.requireNonNull(standing.get(plan.pair()))));
      }
    }
    return results;
  }

  /** Returns the direct room of a pair, if it exists. */
  Optional<Room> findDirect(Pair pair) throws SQLException {
    return Optional.ofNullable(findDirect(List.of(pair)).get(pair));
  }

  private Map<Pair, Room> findDirect(Collection<Pair> pairs) throws SQLException {
    Map<Pair, Room> standing = new HashMap<>();
    if (pairs.isEmpty()) {
      return standing;
    }
    try (Query statement = FIND_DIRECT.on(connection)) {
      statement.setLongs("lower_ids", pairs, Pair::low);
      statement.setLongs("higher_ids", pairs, Pair::high);
      statement.all(row -> standing.put(new Pair(row.getLong(9), row.getLong(10)), Rows.room(row)));
      return standing;
    }
  }

  private Set<UserId> existingUsers(List<Plan> plans) throws SQLException {
    Set<UserId> wanted = new HashSet<>();
    plans.forEach(plan -> wanted.addAll(plan.members()));
    try (Query statement = EXISTING_USERS.on(connection)) {
      statement.setLongs("user_ids", wanted, UserId::value);
      return new HashSet<>(statement.all(row -> new UserId(row.getLong(1))));
    }
  }

  private Set<RoomId> insertRooms(List<Plan> plans) throws SQLException {
    try (Query statement = INSERT_ROOMS.on(connection)) {
      statement.setLongs("room_ids", plans, plan -> plan.id().value());
      statement.setTexts("types", plans, p -> SqlValues.word(p.wanted().type()));
      statement.setTexts("names", plans, plan -> plan.wanted().name());
      statement.setTexts(
          "name_keys",
          plans,
          plan -> plan.wanted().name() == null ? null : SqlValues.key(plan.wanted().name()));
      statement.setTexts(
          "search_keys",
          plans,
          plan -> plan.wanted().name() == null ? null : SearchKey.of(plan.wanted().name()));
      statement.setLongs("lower_ids", plans, Plan::low);
      statement.setLongs("higher_ids", plans, Plan::high);
      statement.setLongs("members_counts", plans, plan -> (long) plan.members().size());
      statement.setTimes("now", plans, plan -> plan.wanted().now());
      return new HashSet<>(statement.all(row -> new RoomId(row.getLong(1))));
    }
  }

  private void insertMembers(List<Plan> plans) throws SQLException {
    List<NewMember> members = new ArrayList<>();
    for (Plan plan : plans) {
      Role first = plan.pair() == null ? Role.OWNER : Role.MEMBER;
      for (UserId user : plan.members()) {
        Role role = user.equals(plan.members().getFirst()) ? first : Role.MEMBER;
        members.add(new NewMember(plan.id(), user, role, plan.wanted().now()));
      }
    }
    try (Query statement = INSERT_MEMBERS.on(connection)) {
      statement.setLongs("room_ids", members, member -> member.room().value());
      statement.setLongs("user_ids", members, member -> member.user().value());
      statement.setTexts("roles", members, member -> SqlValues.word(member.role()));
      statement.setTimes("now", members, NewMember::now);
      statement.update();
    }
  }
}
