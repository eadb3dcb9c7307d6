package io.kodama.feature.slack.chat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.util.List;
import java.util.stream.Stream;

/** A room with one user and one bot. */
abstract class ChatFixture {
  final ApiFixture api = ApiFixture.shared();
  final ApiUser ann = api.createUser();
  final SlackBot bot = SlackBot.create(api, "read", "write");
  final RoomId room = api.createGroup(ann, bot.user());
  final String channel = SlackIds.channel(room, RoomType.GROUP);

  /** Calls a method in the room. */
  JsonNode ok(String method, Object... arguments) {
    return bot.ok(method, inRoom(arguments));
  }

  String error(String method, Object... arguments) {
    return bot.error(method, inRoom(arguments));
  }

  Object[] inRoom(Object... arguments) {
    return Stream.concat(Stream.of("channel", channel), Stream.of(arguments)).toArray();
  }

  /** Returns the new message's {@code ts}. */
  String post(Object... arguments) {
    return ok("chat.postMessage", arguments).required("ts").asText();
  }

  JsonNode newest() {
    return ok("conversations.history", "limit", 1).requiredAt("/messages/0");
  }

  /** Returns a message as users receive it. */
  JsonNode shown(long seq) {
    return ann.get("/rooms/" + room + "/messages/" + seq).json();
  }

  static List<String> texts(JsonNode page) {
    return page.required("messages")
        .valueStream()
        .map(message -> message.required("text").asText())
        .toList();
  }
}
