package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import io.kodama.core.api.Announcements;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Created;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.core.user.UserStore;
import io.kodama.feature.rooms.RoomCare;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates rooms in bulk for an application backend. A request creates all of its rooms or none. */
public final class AdminRoomRoutes implements Routes {

  private static final int MAX_ROOMS = 1_000;
  private static final int MAX_MEMBERS = 100_000;

  private final UserStore users;
  private final RoomStore rooms;
  private final RoomCare care;
  private final ExternalIds externalIds;
  private final Announcements announcements;
  private final LongSupplier ids;
  private final InstantSource clock;

  public AdminRoomRoutes(
      UserStore users,
      RoomStore rooms,
      RoomCare care,
      ExternalIds externalIds,
      Announcements announcements,
      LongSupplier ids,
      InstantSource clock) {
    this.users = users;
    this.rooms = rooms;
    this.care = care;
    this.externalIds = externalIds;
    this.announcements = announcements;
    this.ids = ids;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("POST", "/admin/rooms", ADMIN_MANAGE, this::create));
  }

  public record NewRooms(@Nullable List<@Nullable Wanted> rooms) {}

  record Wanted(
      @Nullable String roomType,
      @Nullable String name,
      @Nullable List<@Nullable String> memberIds,
      @Nullable String externalId) {}

  /**
   * A validated room that is yet to be created.
   *
   * @param externalId null if the application supplied none
   */
  private record Plan(@Nullable String externalId, NewRoom room) {}

  record CreatedRooms(List<CreatedRoom> rooms) {}

  record CreatedRoom(RoomId roomId) {}

  private Answer create(Call call) {
    List<@Nullable Wanted> wanted = Fields.required(call.body(NewRooms.class).rooms(), "rooms");
    if (wanted.size() > MAX_ROOMS) {
      throw Problem.invalid("rooms holds at most " + MAX_ROOMS);
    }
    Map<String, Long> known =
        externalIds.known(
            Kind.ROOM, wanted.stream().map(room -> Fields.required(room, "rooms").externalId()));
    Instant now = clock.instant();
    List<Plan> plans = new ArrayList<>(wanted.size());
    Set<UserId> everybody = new HashSet<>();
    int members = 0;
    for (Wanted room : wanted) {
      NewRoom made = newRoom(Fields.required(room, "rooms"), now);
      members += made.members().size();
      if (members > MAX_MEMBERS) {
        throw Problem.invalid("member_ids hold at most " + MAX_MEMBERS + " in all");
      }
      everybody.addAll(made.members());
      plans.add(new Plan(room.externalId(), made));
    }
    requireExisting(everybody);
    return plans.isEmpty()
        ? Answer.created(new CreatedRooms(List.of()))
        : Answer.created(new CreatedRooms(make(plans, known)));
  }

  /**
   * Creates the rooms. Each external id is first bound to the id that its room will have, so that
   * an interrupted or concurrent duplicate request creates the same room.
   */
  private List<CreatedRoom> make(List<Plan> plans, Map<String, Long> known) {
    Map<String, Long> claimed =
        externalIds.claim(
            Kind.ROOM,
            plans.stream().filter(plan -> !known.containsKey(plan.externalId())).toList(),
            Plan::externalId,
            plan -> plan.room().roomId().value());
    Map<RoomId, NewRoom> missing = new LinkedHashMap<>();
    List<CreatedRoom> answers = new ArrayList<>(plans.size());
    for (Plan plan : plans) {
      Long kept = known.getOrDefault(plan.externalId(), claimed.get(plan.externalId()));
      NewRoom room = kept == null ? plan.room() : withId(plan.room(), new RoomId(kept));
      Optional<Room> present = kept == null ? Optional.empty() : rooms.find(room.roomId());
      present.ifPresent(standing -> takeOverName(standing, room));
      if (present.isEmpty()) {
        missing.putIfAbsent(room.roomId(), room);
      }
      answers.add(new CreatedRoom(room.roomId()));
    }
    Map<RoomId, RoomId> made = storeOnce(missing.values());
    return answers.stream()
        .map(room -> new CreatedRoom(made.getOrDefault(room.roomId(), room.roomId())))
        .toList();
  }

  private static NewRoom withId(NewRoom room, RoomId id) {
    return new NewRoom(id, room.type(), room.name(), room.owner(), room.members(), room.now());
  }

  /** Renames an existing room to the requested name, on behalf of its owner. */
  private void takeOverName(Room room, NewRoom asked) {
    if (asked.name() != null && asked.owner() != null && !asked.name().equals(room.name())) {
      care.rename(room.roomId(), asked.name(), asked.owner());
    }
  }

  private NewRoom newRoom(Wanted room, Instant now) {
    RoomType type = Fields.roomType(room.roomType());
    List<UserId> members = List.copyOf(Fields.users(room.memberIds(), "member_ids"));
    if (members.isEmpty() && type != RoomType.CHANNEL) {
      throw Problem.invalid("member_ids needs at least one user, who is the owner");
    }
    if (type == RoomType.DIRECT && members.size() != 2) {
      throw Problem.invalid("a direct room takes exactly two members");
    }
    String name = Fields.roomName(room.name(), type);
    UserId owner = members.isEmpty() ? null : members.getFirst();
    return new NewRoom(new RoomId(ids.getAsLong()), type, name, owner, members, now);
  }

  private void requireExisting(Set<UserId> everybody) {
    Set<UserId> unknown = new HashSet<>(everybody);
    users.findAll(everybody).forEach(user -> unknown.remove(user.userId()));
    if (!unknown.isEmpty()) {
      throw Problem.invalid(
          "member_ids holds users that do not exist: " + unknown.stream().limit(10).toList());
    }
  }

  /** Stores the rooms, skipping any that a concurrent duplicate request created first. */
  private Map<RoomId, RoomId> storeOnce(Collection<NewRoom> missing) {
    try {
      return store(List.copyOf(missing));
    } catch (UnstorableException e) {
      List<NewRoom> still =
          missing.stream().filter(room -> rooms.find(room.roomId()).isEmpty()).toList();
      if (still.size() == missing.size()) {
        throw e;
      }
      return store(still);
    }
  }

  /**
   * Stores the rooms and returns their actual ids by planned id. The two can differ because a pair
   * of users only ever has one direct room.
   */
  private Map<RoomId, RoomId> store(List<NewRoom> news) {
    if (news.isEmpty()) {
      return Map.of();
    }
    Map<RoomId, RoomId> created = new HashMap<>();
    int next = 0;
    List<RoomChange> changes = new ArrayList<>();
    for (Created outcome : rooms.createAll(news)) {
      Room room =
          switch (outcome) {
            case Created.New(Room made, List<UserId> members) -> {
              changes.addAll(Announcements.added(made, members));
              yield made;
            }
            case Created.Existing(Room existing) -> existing;
            case Created.UnknownUsers(List<UserId> unknown) ->
                throw Problem.invalid("member_ids holds users that do not exist: " + unknown);
          };
      created.put(news.get(next).roomId(), room.roomId());
      next++;
    }
    announcements.changed(changes);
    return created;
  }
}
