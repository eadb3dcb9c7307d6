package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Action;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.core.user.UserStore;
import io.kodama.feature.rooms.RoomAdminService;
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
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates rooms in bulk for an application backend. A request creates all of its rooms or none. */
public record AdminRoomRoutes(
    UserStore users,
    RoomStore rooms,
    RoomAdminService roomAdmin,
    ExternalIdMapper externalIds,
    RoomChangePublisher publisher,
    LongSupplier ids,
    InstantSource clock)
    implements Routes {

  private static final int MAX_ROOMS = 1_000;
  private static final int MAX_MEMBERS = 100_000;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/rooms", ADMIN_MANAGE, this::create)
            .readOnly(readOnlyFields())
            .audited(Action.ROOM_CREATED, Action.ROOM_CHANGED));
  }

  private static ReadOnlyFields readOnlyFields() {
    return ReadOnlyFields.inCreation(
            "/rooms",
            "archived events_from slow_mode_s posts_from members_manage make_private retention_days owner_id unique equal_rights")
        .defaultValue("posts_from", _ -> "members")
        .defaultValue(
            "events_from",
            room -> room.path("room_type").asText().equals("channel") ? "admins" : "members")
        .instead("retention_days", "PUT /rooms/{room_id}/retention");
  }

  public record CreateRoomsRequest(@Nullable List<@Nullable RoomSpec> rooms) {}

  record RoomSpec(
      @Nullable String roomType,
      @Nullable String name,
      @Nullable String topic,
      @Nullable List<@Nullable String> memberIds,
      @Nullable List<@Nullable String> memberExternalIds,
      @Nullable String externalId,
      @Nullable Boolean managed,
      @Nullable JsonNode data) {

    List<@Nullable String> externalMembers() {
      return memberExternalIds == null ? List.of() : memberExternalIds;
    }
  }

  /**
   * A validated room that is yet to be created.
   *
   * @param externalId null if the application supplied none
   * @param isNamed false if the room has the default name
   * @param topic null if the request has none
   * @param data null if the request leaves the data of an existing room unchanged
   */
  private record PlannedRoom(
      @Nullable String externalId,
      NewRoom room,
      boolean isNamed,
      @Nullable String topic,
      @Nullable JsonNode data) {}

  record CreateRoomsResponse(List<CreatedRoom> rooms) {}

  record CreatedRoom(RoomId roomId) {}

  private ApiResponse create(ApiRequest request) {
    List<@Nullable RoomSpec> specs =
        RequestFields.required(request.body(CreateRoomsRequest.class).rooms(), "rooms");
    if (specs.size() > MAX_ROOMS) {
      throw ApiException.invalid("rooms must have at most " + MAX_ROOMS + " items");
    }
    Map<String, Long> known =
        externalIds.findExisting(
            Kind.ROOM,
            specs.stream().map(room -> RequestFields.required(room, "rooms").externalId()));
    Instant now = clock.instant();
    List<PlannedRoom> plans = new ArrayList<>(specs.size());
    Set<UserId> allMembers = new HashSet<>();
    int members = 0;
    Iterator<UserId> externalMembers = findExternalMembers(specs).iterator();
    for (RoomSpec spec : specs) {
      RoomSpec room = RequestFields.required(spec, "rooms");
      Set<UserId> users = new LinkedHashSet<>(RequestFields.users(room.memberIds(), "member_ids"));
      room.externalMembers().forEach(_ -> users.add(externalMembers.next()));
      JsonNode data = RequestFields.data(room.data());
      NewRoom made = newRoom(room, List.copyOf(users), data, now);
      members += made.members().size();
      if (members > MAX_MEMBERS) {
        throw ApiException.invalid(
            "member_ids must have at most " + MAX_MEMBERS + " items in total across all rooms");
      }
      allMembers.addAll(made.members());
      plans.add(
          new PlannedRoom(
              room.externalId(), made, room.name() != null, topic(room, made.type()), data));
    }
    requireExisting(allMembers);
    List<CreatedRoom> created =
        plans.isEmpty() ? List.of() : createRooms(plans, known, request.actor());
    return ApiResponse.created(new CreateRoomsResponse(created));
  }

  /** Returns the users of all {@code member_external_ids} in request order, with one query. */
  private List<UserId> findExternalMembers(List<@Nullable RoomSpec> specs) {
    List<@Nullable String> requested = new ArrayList<>();
    specs.forEach(
        room -> requested.addAll(RequestFields.required(room, "rooms").externalMembers()));
    if (requested.size() > MAX_MEMBERS) {
      throw ApiException.invalid(
          "member_external_ids must have at most "
              + MAX_MEMBERS
              + " items in total across all rooms");
    }
    return externalIds.requireUsers(requested, "member_external_ids");
  }

  private static @Nullable String topic(RoomSpec room, RoomType type) {
    if (room.topic() == null) {
      return null;
    }
    String topic = RequestFields.topic(room.topic());
    if (type == RoomType.DIRECT && !topic.isEmpty()) {
      throw ApiException.invalid("A direct room cannot have a topic.");
    }
    return topic;
  }

  /** Items with the same external ID are one room, so they must ask for the same kind. */
  private static void requireSameKinds(List<PlannedRoom> plans) {
    Map<String, NewRoom> first = new HashMap<>();
    for (PlannedRoom plan : plans) {
      NewRoom room = plan.room();
      NewRoom other = plan.externalId() == null ? null : first.putIfAbsent(plan.externalId(), room);
      if (other != null
          && (other.type() != room.type()
              || other.managed() != room.managed()
              || !Set.copyOf(other.members()).equals(Set.copyOf(room.members())))) {
        throw ApiException.invalid(
            "rooms has the external_id %s for two different rooms.".formatted(plan.externalId()));
      }
    }
  }

  /** A channel that was made private since it was created is still the requested room. */
  private void requireFitting(Room existing, PlannedRoom plan) {
    NewRoom requested = plan.room();
    String problem = null;
    if (requested.managed() && !existing.managed()) {
      problem = "is not managed";
    } else if (existing.type() != requested.type()
        && !(existing.type() == RoomType.GROUP && requested.type() == RoomType.CHANNEL)) {
      problem = "has another room_type";
    } else if (existing.type() == RoomType.DIRECT
        && rooms.filterMembers(existing.roomId(), requested.members()).size() != 2) {
      problem = "has other members";
    } else if (plan.isNamed()
        && requested.members().isEmpty()
        && !Objects.equals(requested.name(), existing.name())) {
      problem = "has another name, which only a request with a member can change";
    }
    if (problem != null) {
      throw ApiException.invalid(
          "The room with external_id %s exists and %s. Use another external_id."
              .formatted(plan.externalId(), problem));
    }
    requireNoNewMembers(existing, plan);
  }

  /** A repeated request lists users who have left since. They must not return to the room. */
  private void requireNoNewMembers(Room existing, PlannedRoom plan) {
    Set<UserId> others = new LinkedHashSet<>(plan.room().members());
    rooms.filterCurrentAndFormerMembers(existing.roomId(), others).forEach(others::remove);
    if (!others.isEmpty()) {
      throw ApiException.invalid(
          ("member_ids and member_external_ids cannot add the user %s to the existing room with"
                  + " external_id %s. Use PUT /rooms/%s/members/{user_id}.")
              .formatted(others.iterator().next(), plan.externalId(), existing.roomId()));
    }
  }

  /**
   * Creates the rooms. Each external id is first bound to the id that its room will have, so that
   * an interrupted or concurrent duplicate request creates the same room.
   */
  private List<CreatedRoom> createRooms(
      List<PlannedRoom> plans, Map<String, Long> known, Actor actor) {
    requireSameKinds(plans);
    Map<String, Long> claimed =
        externalIds.claim(
            Kind.ROOM,
            plans.stream().filter(plan -> !known.containsKey(plan.externalId())).toList(),
            PlannedRoom::externalId,
            plan -> plan.room().roomId().value());
    Map<RoomId, NewRoom> missing = new LinkedHashMap<>();
    List<CreatedRoom> results = new ArrayList<>(plans.size());
    List<Runnable> updates = new ArrayList<>();
    for (PlannedRoom plan : plans) {
      Long boundId = known.getOrDefault(plan.externalId(), claimed.get(plan.externalId()));
      NewRoom room = boundId == null ? plan.room() : withId(plan.room(), new RoomId(boundId));
      Optional<Room> present = boundId == null ? Optional.empty() : rooms.find(room.roomId());
      present.ifPresent(existing -> requireFitting(existing, plan));
      present.ifPresent(existing -> updates.add(() -> update(existing, plan, actor)));
      if (present.isEmpty()) {
        missing.putIfAbsent(room.roomId(), room);
      }
      results.add(new CreatedRoom(room.roomId()));
    }
    updates.forEach(Runnable::run);
    Map<RoomId, RoomId> made = storeOnce(missing.values());
    results.replaceAll(room -> new CreatedRoom(made.getOrDefault(room.roomId(), room.roomId())));
    for (int i = 0; i < plans.size(); i++) {
      String topic = plans.get(i).topic();
      if (topic != null) {
        roomAdmin.setTopic(results.get(i).roomId(), topic);
      }
    }
    return results;
  }

  private static NewRoom withId(NewRoom room, RoomId id) {
    return new NewRoom(
        id,
        room.type(),
        room.name(),
        room.owner(),
        room.members(),
        room.now(),
        false,
        room.managed(),
        room.data());
  }

  /** Gives an existing room the requested data, and its name on behalf of the first member. */
  private void update(Room room, PlannedRoom plan, Actor actor) {
    if (plan.data() != null) {
      roomAdmin.setData(room.roomId(), plan.data(), actor);
    }
    NewRoom requested = plan.room();
    if (plan.isNamed()
        && requested.name() != null
        && requested.owner() != null
        && !requested.name().equals(room.name())) {
      roomAdmin.rename(room.roomId(), requested.name(), requested.owner());
    }
  }

  private NewRoom newRoom(
      RoomSpec room, List<UserId> members, @Nullable JsonNode data, Instant now) {
    RoomType type = RequestFields.roomType(room.roomType());
    boolean managed = Boolean.TRUE.equals(room.managed());
    if (managed && type != RoomType.GROUP) {
      throw ApiException.invalid("A managed room must have the room_type group.");
    }
    if (members.isEmpty() && type != RoomType.CHANNEL) {
      throw ApiException.invalid(
          "member_ids must contain at least one user; the first becomes the owner");
    }
    if (type == RoomType.DIRECT && members.size() != 2) {
      throw ApiException.invalid("A direct room must have exactly two members.");
    }
    if (type == RoomType.DIRECT && data != null && !data.isEmpty()) {
      throw ApiException.invalid("A direct room cannot have data.");
    }
    String name = RequestFields.roomName(room.name(), type);
    UserId owner = members.isEmpty() ? null : members.getFirst();
    return new NewRoom(
        new RoomId(ids.getAsLong()),
        type,
        name,
        owner,
        members,
        now,
        false,
        managed,
        data == null ? null : ApplicationData.toStored(data));
  }

  private void requireExisting(Set<UserId> allMembers) {
    Set<UserId> unknown = new HashSet<>(allMembers);
    users.findAll(allMembers).forEach(user -> unknown.remove(user.userId()));
    if (!unknown.isEmpty()) {
      throw ApiException.invalid(
          "member_ids contains users that do not exist: " + unknown.stream().limit(10).toList());
    }
  }

  /** Stores the rooms, skipping any that a concurrent duplicate request created first. */
  private Map<RoomId, RoomId> storeOnce(Collection<NewRoom> missing) {
    try {
      return store(List.copyOf(missing));
    } catch (UnstorableException e) {
      List<NewRoom> remaining =
          missing.stream().filter(room -> rooms.find(room.roomId()).isEmpty()).toList();
      if (remaining.size() == missing.size()) {
        throw e;
      }
      return store(remaining);
    }
  }

  /**
   * Stores the rooms and returns their actual ids by planned id. The two can differ because a pair
   * of users only ever has one direct room.
   */
  private Map<RoomId, RoomId> store(List<NewRoom> newRooms) {
    if (newRooms.isEmpty()) {
      return Map.of();
    }
    Map<RoomId, RoomId> created = new HashMap<>();
    int next = 0;
    List<RoomChange> changes = new ArrayList<>();
    for (CreateResult outcome : rooms.createAll(newRooms)) {
      Room room =
          switch (outcome) {
            case CreateResult.New(Room made, List<UserId> members) -> {
              changes.addAll(RoomChangePublisher.membersAdded(made, members));
              yield made;
            }
            case CreateResult.Existing(Room existing) -> {
              externalIds.store().move(newRooms.get(next).roomId(), existing.roomId());
              yield existing;
            }
            case CreateResult.UnknownUsers(List<UserId> unknown) ->
                throw ApiException.invalid(
                    "member_ids contains users that do not exist: " + unknown);
          };
      created.put(newRooms.get(next).roomId(), room.roomId());
      next++;
    }
    publisher.publish(changes);
    return created;
  }
}
