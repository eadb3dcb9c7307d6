package io.kodama.core.room;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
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
record RoomCreationBatch(Connection connection) {

  private static final Sql FILTER_EXISTING_USERS = Sql.of("filter_existing_users");
  private static final Sql INSERT_ROOMS = Sql.of("insert_rooms");
  private static final Sql INSERT_MEMBERS = Sql.of("insert_members");
  private static final Sql FIND_DIRECT = Sql.of("find_direct_rooms");

  /** The two users of a direct room, lower ID first. */
  record UserPair(long low, long high) {
    static UserPair of(UserId one, UserId other) {
      return new UserPair(
          Math.min(one.value(), other.value()), Math.max(one.value(), other.value()));
    }
  }

  /** A room with its distinct members, owner first. */
  private record Plan(NewRoom requested, List<UserId> members, @Nullable UserPair pair) {

    static Plan of(NewRoom room) {
      SequencedSet<UserId> members = new LinkedHashSet<>();
      if (room.owner() != null) {
        members.add(room.owner());
      }
      members.addAll(room.members());
      if (room.type() != RoomType.DIRECT) {
        return new Plan(room, List.copyOf(members), null);
      }
      boolean isNotes = members.size() == 1 && room.owner() != null && !room.members().isEmpty();
      if (members.size() != 2 && !isNotes) {
        throw new IllegalArgumentException(
            "a direct room must have two members, not " + members.size());
      }
      return new Plan(
          room, List.copyOf(members), UserPair.of(members.getFirst(), members.getLast()));
    }

    RoomId id() {
      return requested.roomId();
    }

    boolean hasOwner() {
      return isAudited() && !requested.managed();
    }

    boolean isAudited() {
      return pair == null && !requested.equalRights();
    }

    @Nullable Long low() {
      return pair == null ? null : pair.low();
    }

    @Nullable Long high() {
      return pair == null ? null : pair.high();
    }

    AuditEvent toEvent() {
      return Action.ROOM_CREATED
          .on(id())
          .in(id())
          .with("name", requested.name())
          .with("room_type", requested.type())
          .with("managed", requested.managed() ? true : null)
          .with("owner_id", hasOwner() ? requested.owner() : null)
          .with("member_ids", members);
    }

    CreateResult created() {
      Instant now = Instant.ofEpochMilli(requested.now().toEpochMilli());
      return new CreateResult.New(
          new Room(
              id(),
              requested.type(),
              requested.name(),
              members.size(),
              0,
              0,
              now,
              false,
              0,
              "",
              PostsFrom.MEMBERS,
              false,
              requested.managed()),
          members);
    }
  }

  private record NewMember(RoomId room, UserId user, Role role, Instant now) {}

  /**
   * Returns one result per room, in order. Rooms with unknown users are skipped; the others are
   * created.
   */
  List<CreateResult> run(List<NewRoom> rooms) throws SQLException {
    List<Plan> plans = rooms.stream().map(Plan::of).toList();
    Set<UserId> known = existingUsers(plans);
    List<Plan> valid = plans.stream().filter(plan -> known.containsAll(plan.members())).toList();
    Set<RoomId> inserted = insertRooms(valid);
    List<Plan> created = valid.stream().filter(plan -> inserted.contains(plan.id())).toList();
    insertMembers(created);
    if (!created.isEmpty()) {
      List<UserId> members =
          created.stream().flatMap(plan -> plan.members().stream()).distinct().toList();
      new StoreEvent.MembersAdded(inserted, members).publish(connection);
      new StoreEvent.RoomsCreated(inserted).publish(connection);
    }
    audit(created);
    Map<UserPair, Room> existing =
        findDirect(
            valid.stream()
                .filter(plan -> !inserted.contains(plan.id()))
                .map(plan -> Objects.requireNonNull(plan.pair()))
                .toList());
    List<CreateResult> results = new ArrayList<>(plans.size());
    for (Plan plan : plans) {
      List<UserId> unknown = plan.members().stream().filter(user -> !known.contains(user)).toList();
      if (!unknown.isEmpty()) {
        results.add(new CreateResult.UnknownUsers(unknown));
      } else if (inserted.contains(plan.id())) {
        results.add(plan.created());
      } else {
        results.add(new CreateResult.Existing(Objects.requireNonNull(existing.get(plan.pair()))));
      }
    }
    return results;
  }

  /** Returns the direct room of a pair, if it exists. */
  Optional<Room> findDirect(UserPair pair) throws SQLException {
    return Optional.ofNullable(findDirect(List.of(pair)).get(pair));
  }

  private Map<UserPair, Room> findDirect(Collection<UserPair> pairs) throws SQLException {
    Map<UserPair, Room> existing = new HashMap<>();
    if (pairs.isEmpty()) {
      return existing;
    }
    FIND_DIRECT
        .on(connection)
        .setLongs("lower_ids", pairs, UserPair::low)
        .setLongs("higher_ids", pairs, UserPair::high)
        .all(
            row ->
                existing.put(
                    new UserPair(row.getLong("direct_low"), row.getLong("direct_high")),
                    Rows.room(row)));
    return existing;
  }

  private Set<UserId> existingUsers(List<Plan> plans) throws SQLException {
    Set<UserId> requested = new HashSet<>();
    plans.forEach(plan -> requested.addAll(plan.members()));
    return new HashSet<>(
        FILTER_EXISTING_USERS
            .on(connection)
            .setLongs("user_ids", requested, UserId::value)
            .all(row -> new UserId(row.getLong(1))));
  }

  private Set<RoomId> insertRooms(List<Plan> plans) throws SQLException {
    return new HashSet<>(
        INSERT_ROOMS
            .on(connection)
            .setLongs("room_ids", plans, plan -> plan.id().value())
            .setTexts("types", plans, p -> SqlValues.toColumnValue(p.requested().type()))
            .setTexts("names", plans, plan -> plan.requested().name())
            .setTexts(
                "name_keys",
                plans,
                plan ->
                    plan.requested().name() == null
                        ? null
                        : SqlValues.nameKey(plan.requested().name()))
            .setTexts(
                "search_keys",
                plans,
                plan ->
                    plan.requested().name() == null
                        ? null
                        : NameSearchKey.of(plan.requested().name()))
            .setLongs(
                "equal_ids",
                plans.stream().filter(plan -> plan.requested().equalRights()).toList(),
                plan -> plan.id().value())
            .setFlags("managed", plans, plan -> plan.requested().managed())
            .setTexts("data", plans, plan -> plan.requested().data())
            .setLongs("lower_ids", plans, Plan::low)
            .setLongs("higher_ids", plans, Plan::high)
            .setLongs("members_counts", plans, plan -> (long) plan.members().size())
            .setTimes("now", plans, plan -> plan.requested().now())
            .all(row -> new RoomId(row.getLong(1))));
  }

  private void insertMembers(List<Plan> plans) throws SQLException {
    List<NewMember> members = new ArrayList<>();
    for (Plan plan : plans) {
      Role first = plan.hasOwner() ? Role.OWNER : Role.MEMBER;
      for (UserId user : plan.members()) {
        Role role = user.equals(plan.members().getFirst()) ? first : Role.MEMBER;
        members.add(new NewMember(plan.id(), user, role, plan.requested().now()));
      }
    }
    INSERT_MEMBERS
        .on(connection)
        .setLongs("room_ids", members, member -> member.room().value())
        .setLongs("user_ids", members, member -> member.user().value())
        .setTexts("roles", members, member -> SqlValues.toColumnValue(member.role()))
        .setTimes("now", members, NewMember::now)
        .update();
  }

  /**
   * Direct messages without an owner are not audited, because the log would show who talks to whom.
   */
  private void audit(List<Plan> created) throws SQLException {
    List<AuditEvent> events = created.stream().filter(Plan::isAudited).map(Plan::toEvent).toList();
    if (!events.isEmpty()) {
      new AuditLogWriter(connection, created.getFirst().requested().now()).addAll(events);
    }
  }
}
