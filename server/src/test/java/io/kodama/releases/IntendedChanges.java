package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.releases.ReleaseArchive.RecordedResponse;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Updates recorded responses for the defaults that have changed since their release. */
final class IntendedChanges {
  /** The unnamed groups that users started. They have lost their owner. */
  private final Set<String> groupMessages;

  IntendedChanges(List<RecordedResponse> responses) {
    groupMessages =
        responses.stream()
            .map(RecordedResponse::answer)
            .filter(room -> room.path("room_type").asText().equals("group"))
            .filter(
                room -> room.path("name").isNull() && room.path("role").asText().equals("owner"))
            .map(room -> room.get("room_id").asText())
            .collect(Collectors.toSet());
  }

  JsonNode expected(RecordedResponse recorded) {
    JsonNode body = recorded.answer().deepCopy();
    if (recorded.get().equals("/admin/rooms")) {
      body.withArrayProperty("rooms").removeIf(this::isGroupMessage);
      // Before 0.5.0, a Slack bot's upload did not count for the room in which it was shared.
      for (JsonNode room : body.path("rooms")) {
        if (room.path("name").asText().equals("incidents")
            && room.path("files_count").asInt(-1) == 0) {
          ((ObjectNode) room).put("files_count", 1).put("files_bytes", 3);
        }
      }
    }
    if (groupMessages.stream()
        .anyMatch(id -> recorded.get().equals("/rooms/" + id + "/retention"))) {
      ((ObjectNode) body).put("may_change", false);
    }
    boolean listsMembers =
        groupMessages.stream().anyMatch(id -> recorded.get().equals("/rooms/" + id + "/members"));
    for (JsonNode holder : body.findParents("role")) {
      if (listsMembers || isGroupMessage(holder)) {
        ((ObjectNode) holder).put("role", "member");
      }
    }
    // The permission to use a model is new, and everyone has it by default.
    if (recorded.get().equals("/users/me") && body.has("permissions")) {
      body.withArrayProperty("permissions").add("use_model");
    }
    // Members no longer see each other's external IDs.
    if (recorded.get().matches("/rooms/\\d+/members")) {
      body.path("members").forEach(member -> ((ObjectNode) member).remove("external_id"));
    }
    return body;
  }

  /** Returns whether a value is the recorded path of an image, with the reader's key. */
  static boolean isImageWithKey(JsonNode recorded, JsonNode now) {
    return recorded.asText().contains("-images/")
        && now.asText().startsWith(recorded.asText() + "?key=");
  }

  private boolean isGroupMessage(JsonNode room) {
    return groupMessages.contains(room.path("room_id").asText());
  }
}
