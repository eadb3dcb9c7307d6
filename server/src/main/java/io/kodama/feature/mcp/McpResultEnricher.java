package io.kodama.feature.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserVisibility;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adds names, permalinks and stored transcripts to an API response, with at most three queries for
 * a page of any size.
 */
record McpResultEnricher(
    UserVisibility visibility,
    RoomNameStore roomNames,
    TranscriptStore transcripts,
    PublicUrls urls) {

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
    addTranscripts(request.userId(), items);
    return response.set("users", users);
  }

  /** Checks access again, because a message's data can imitate a message and name any file. */
  private void addTranscripts(UserId reader, List<ObjectNode> messages) {
    List<JsonNode> audio =
        messages.stream()
            .flatMap(message -> Stream.of(message, message.path("forwarded")))
            .flatMap(part -> part.path("files").valueStream())
            .filter(file -> file.path("content_type").asText().startsWith("audio/"))
            .toList();
    if (audio.isEmpty()) {
      return;
    }
    Map<FileId, Transcript> found =
        transcripts.findReadable(audio.stream().map(McpResultEnricher::fileOf).toList(), reader);
    for (JsonNode file : audio) {
      Transcript transcript = found.get(fileOf(file));
      if (transcript != null) {
        ((ObjectNode) file).set("transcript", Json.JSON.valueToTree(transcript));
      }
    }
  }

  private static FileId fileOf(JsonNode file) {
    return new FileId(file.path("file_id").asLong());
  }

  /** Omits the source of a forward, because the user may be unable to read its room. */
  private static List<ObjectNode> messagesAndRooms(ObjectNode response) {
    List<JsonNode> items = new ArrayList<>(response.findValues("last_message"));
    items.add(response);
    for (String list :
        List.of(
            "messages",
            "close_matches",
            "threads",
            "context",
            "rooms",
            "owed",
            "awaited",
            "scheduled")) {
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
