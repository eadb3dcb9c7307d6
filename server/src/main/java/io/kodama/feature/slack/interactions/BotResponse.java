package io.kodama.feature.slack.interactions;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.slack.api.SlackArguments;
import io.kodama.feature.slack.api.SlackJson;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/** A message from a bot, in its acknowledgement or sent to a {@code response_url}. */
record BotResponse(JsonNode message) {

  /** Parses an acknowledgement, which is empty, a JSON object or plain text. */
  static BotResponse ofAcknowledgement(String body) {
    return body.startsWith("{")
        ? ofJson(body.getBytes(StandardCharsets.UTF_8))
        : new BotResponse(SlackJson.object().put("text", body));
  }

  /**
   * @throws SlackException unless the body is a JSON object that can be stored
   */
  static BotResponse ofJson(byte[] body) {
    return new BotResponse(SlackArguments.parse(Map.of(), "application/json", body));
  }

  boolean hasContent() {
    return Stream.of("text", "markdown_text", "blocks", "attachments")
        .map(message::path)
        .anyMatch(field -> !field.isEmpty() || !field.asText("").isBlank());
  }

  boolean isInChannel() {
    return message.path("response_type").asText().equals("in_channel");
  }

  /**
   * Replacing is the default only without a {@code response_type}, so that a response that is
   * marked as ephemeral is not shown to the room by accident.
   */
  boolean replacesOriginal() {
    return message.path("replace_original").asBoolean(!message.hasNonNull("response_type"));
  }

  boolean deletesOriginal() {
    return message.path("delete_original").asBoolean();
  }
}
