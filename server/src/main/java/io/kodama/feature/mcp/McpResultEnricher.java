package io.kodama.feature.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserVisibility;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Adds names and permalinks to an API response, with two queries for a page of any size. */
record McpResultEnricher(UserVisibility visibility, RoomNameStore roomNames, PublicUrls urls) {

  /** Changes and returns a room, or a page of messages or rooms. Other responses stay unchanged. */
  ObjectNode enrich(ApiRequest request, ObjectNode response) {
    List<ObjectNode> items = messagesAndRooms(response);
    if (items.isEmpty()) {
      return response;
    }
    Map<RoomId, String> rooms =
        roomNames.find(
            request.userId(), items.stream().map(McpResultEnricher::roomOf).distinct().toList());
    ObjectNode users = findUsers(request.userId(), response);
    for (ObjectNode item : items) {
      item.put("room_name", rooms.get(roomOf(item)));
      item.put("permalink", urls.baseUrl(request) + pathOf(item));
      JsonNode author = users.get(item.path("user_id").asText());
      if (author != null) {
        item.set("author", author);
      }
    }
    return response.set("users", users);
  }

  /** Omits the source of a forward, because the user may be unable to read its room. */
  private static List<ObjectNode> messagesAndRooms(ObjectNode response) {
    List<JsonNode> items = new ArrayList<>(response.findValues("last_message"));
    items.add(response);
    for (String list :
        List.of("messages", "close_matches", "threads", "rooms", "owed", "awaited", "scheduled")) {
      response.path(list).forEach(items::add);
    }
    return items.stream().filter(item -> item.has("room_id")).map(ObjectNode.class::cast).toList();
  }

  /** Maps each user ID in the response to its names, if the viewer may see them. */
  private ObjectNode findUsers(UserId viewer, JsonNode response) {
    List<JsonNode> values = new ArrayList<>(response.findValues("user_id"));
    values.addAll(response.findValues("requester_id"));
    values.addAll(response.findValues("editor_id"));
    response.findValues("user_ids").forEach(list -> list.forEach(values::add));
    response.findValues("assignee_ids").forEach(list -> list.forEach(values::add));
    List<UserId> ids =
        values.stream().flatMap(id -> UserId.parse(id.asText()).stream()).distinct().toList();
    ObjectNode users = Json.JSON.createObjectNode();
    for (UserProfile found : visibility.findProfiles(viewer, ids)) {
      users
          .putObject(found.user().userId().toString())
          .put("username", found.user().username())
          .put("display_name", found.user().displayName());
    }
    return users;
  }

  private static RoomId roomOf(JsonNode item) {
    return new RoomId(item.path("room_id").asLong());
  }

  private static String pathOf(JsonNode item) {
    return "/r/"
        + roomOf(item)
        + (item.has("thread_seq") ? "/thread/" + item.get("thread_seq") : "")
        + (item.has("seq") ? "/" + item.get("seq") : "");
  }
}
