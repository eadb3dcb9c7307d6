package io.kodama.feature.rooms;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Searches channels, joins channels and leaves rooms. */
record ChannelRoutes(RoomStore rooms, MembershipService memberships) implements Routes {

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/channels", USER_READ, this::search),
        Endpoint.of("POST", "/rooms/:room_id/join", USER_WRITE, this::join)
            .audited(Action.MEMBER_ADDED, Action.MEMBER_SOURCE_CHANGED),
        Endpoint.of("POST", "/rooms/:room_id/leave", WRITE, this::leave)
            .audited(Action.MEMBER_REMOVED, Action.MEMBER_ROLE_CHANGED));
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
    memberships.join(request.roomInPath(), request.userId());
    return ApiResponse.noContent();
  }

  private ApiResponse leave(ApiRequest request) {
    memberships.leave(request.roomInPath(), request.userId());
    return ApiResponse.noContent();
  }
}
