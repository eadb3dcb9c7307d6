package io.kodama.feature.slack.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.slack.api.ChannelNameStore;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A room as one bot sees it.
 *
 * @param peer the other user of a direct room
 * @param creator known only if a bot created the room
 */
record Conversation(
    Room room, boolean joined, @Nullable UserId peer, @Nullable UserId creator, String purpose) {
  /** Without the read right, the topic and the purpose only repeat the request. */
  ObjectNode toResponse(SlackRequest request) {
    ObjectNode json = toJson();
    for (String field : List.of("topic", "purpose")) {
      if (!request.viewer().mayRead() && json.get(field) instanceof ObjectNode text) {
        text.put("value", request.arguments().path(field).asText(""));
      }
    }
    return SlackJson.ok().set("channel", json);
  }

  ObjectNode toJson() {
    ObjectNode json =
        SlackChannels.toJson(room).put("is_member", joined).put("num_members", room.membersCount());
    if (peer != null) {
      return json.put("user", SlackIds.user(peer));
    }
    String name = SlackChannels.nameOf(room);
    json.put("name", name)
        .put("name_normalized", ChannelNameStore.normalize(name))
        .put("creator", creator == null ? "" : SlackIds.user(creator));
    json.putObject("topic").put("value", room.topic()).put("creator", "").put("last_set", 0);
    json.putObject("purpose").put("value", purpose).put("creator", "").put("last_set", 0);
    return json;
  }
}
