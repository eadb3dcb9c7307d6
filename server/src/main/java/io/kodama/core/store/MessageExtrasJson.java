package io.kodama.core.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.platform.runtime.Json;
import org.jspecify.annotations.Nullable;

/** The stored form of {@link MessageExtras}. Names and positions may be added but never changed. */
public final class MessageExtrasJson {
  private MessageExtrasJson() {}

  /** Returns null for empty extras. */
  public static @Nullable String write(MessageExtras extras) {
    if (extras.isEmpty()) {
      return null;
    }
    ObjectNode json = Json.JSON.createObjectNode();
    for (GroupMention mention : extras.groupMentions()) {
      json.withArrayProperty("groups")
          .addArray()
          .add(mention.from())
          .add(mention.to())
          .add(mention.groupId());
    }
    return json.toString();
  }

  public static MessageExtras read(@Nullable String text) {
    if (text == null) {
      return MessageExtras.NONE;
    }
    try {
      JsonNode json = Json.JSON.readTree(text);
      return new MessageExtras(
          json.path("groups").valueStream().map(MessageExtrasJson::groupMention).toList());
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("The stored extras of a message are not valid JSON", e);
    }
  }

  private static GroupMention groupMention(JsonNode json) {
    return new GroupMention(
        json.path(0).intValue(), json.path(1).intValue(), json.path(2).longValue());
  }
}
