package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MembershipNotifier;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.RoomStore.PutMemberResult;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Searches channels, joins channels and leaves rooms. */
record ChannelRoutes(
    RoomStore rooms,
    RoomAccess access,
    RoomChangePublisher publisher,
    MembershipNotifier membershipNotifier,
    InstantSource clock)
    implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/channels", USER_READ, this::search),
        Endpoint.of("POST", "/rooms/:room_id/join", USER_WRITE, this::join),
        Endpoint.of("POST", "/rooms/:room_id/leave", WRITE, this::leave));
  }

  record ChannelList(List<ChannelView> channels) {}

  record ChannelView(
      RoomId roomId,
      RoomType roomType,
      String name,
      int membersCount,
      boolean joined,
      Instant createdAt,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean archived,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String topic) {

    static ChannelView of(Room room, boolean joined) {
      String name = room.name();
      return new ChannelView(
          room.roomId(),
          room.type(),
          name == null ? "" : name,
          room.membersCount(),
          joined,
          room.createdAt(),
          room.archived(),
          room.topic());
    }
  }

  private ApiResponse search(ApiRequest request) {
    String text = request.queryText("query");
    List<Room> found =
        rooms.searchChannels(request.userId(), text == null ? "" : text, request.limit(200, 50));
    Set<RoomId> joined = new HashSet<>();
    if (!found.isEmpty()) {
      rooms.listPositions(request.userId(), found.stream().map(Room::roomId).toList()).stream()
          .map(RoomPosition::roomId)
          .forEach(joined::add);
    }
    return ApiResponse.ok(
        new ChannelList(
            found.stream()
                .map(room -> ChannelView.of(room, joined.contains(room.roomId())))
                .toList()));
  }

  private ApiResponse join(ApiRequest request) {
    RoomId id = request.roomInPath();
    UserId user = request.userId();
    Optional<Membership> membership = rooms.findMembership(id, user);
    if (membership.isPresent()) {
      // Only a user who could join without the group may stay after leaving the group.
      if (membership.get().room().type() == RoomType.CHANNEL
          && !access.visibility().isGuest(user)) {
        rooms.detachFromGroups(id, user);
      }
      return ApiResponse.noContent();
    }
    access.requireChannel(id, user);
    PutMemberResult added = rooms.putMember(id, user, Role.MEMBER, clock.instant());
    if (added == PutMemberResult.BANNED) {
      throw RoomAccess.banned();
    }
    if (added == PutMemberResult.ADDED) {
      rooms
          .find(id)
          .ifPresent(
              room -> publisher.publish(RoomChangePublisher.membersAdded(room, List.of(user))));
      membershipNotifier.membersChanged(id);
    }
    return ApiResponse.noContent();
  }

  private ApiResponse leave(ApiRequest request) {
    RoomId id = request.roomInPath();
    UserId user = request.userId();
    access.requireNonDirectMember(id, user);
    publisher.publishRemoval(id, user, rooms.removeMember(id, user, clock.instant()));
    membershipNotifier.membersChanged(id);
    return ApiResponse.noContent();
  }
}
