package io.kodama.feature.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.CurrentValues.Comparison;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.store.RoomStore;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compares the read-only fields of a room that its responses omit. */
record RoomComparisons(RoomStore rooms) {
  private static final String PATH = "/rooms/:room_id";

  List<Comparison> all() {
    return List.of(
        new Comparison(PATH, "member_ids", this::hasMembers),
        new Comparison(PATH, "owner_id", this::hasOwner),
        setting("topic", Room::topic),
        setting("slow_mode_s", Room::slowModeSeconds),
        setting("posts_from", room -> ApiJson.wireName(room.postsFrom())),
        setting("members_manage", Room::membersManage),
        setting("events_from", room -> ApiJson.wireName(rooms.findPublishers(room))),
        setting("make_private", room -> room.type() != RoomType.CHANNEL));
  }

  private Comparison setting(String field, Function<Room, Object> value) {
    return new Comparison(
        "/admin" + PATH,
        field,
        (request, sent) ->
            rooms
                .find(request.roomInPath())
                .map(value)
                .filter(current -> current.toString().equals(sent.asText()))
                .isPresent());
  }

  /** As in a new room, the list may omit the caller. */
  private boolean hasMembers(ApiRequest request, JsonNode sent) {
    Room room = requireRoom(request);
    Set<UserId> users =
        RequestFields.users(
            sent.valueStream().<@Nullable String>map(JsonNode::asText).toList(), "member_ids");
    users.add(request.userId());
    return sent.isArray()
        && users.size() == room.membersCount()
        && rooms.filterMembers(room.roomId(), users).size() == users.size();
  }

  private boolean hasOwner(ApiRequest request, JsonNode sent) {
    Room room = requireRoom(request);
    return UserId.parse(sent.asText())
        .flatMap(user -> rooms.findMembership(room.roomId(), user))
        .filter(member -> member.role() == Role.OWNER)
        .isPresent();
  }

  /** Other users can read a channel, but not its members. */
  private Room requireRoom(ApiRequest request) {
    return rooms
        .findMembership(request.roomInPath(), request.userId())
        .orElseThrow(RoomAccess::notFound)
        .room();
  }
}
