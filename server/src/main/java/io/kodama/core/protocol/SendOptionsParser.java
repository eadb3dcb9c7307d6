package io.kodama.core.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kodama.core.protocol.ClientFrameParser.InvalidFieldException;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Parses {@code poll}, {@code confirm} and {@code forward} of a {@code send} frame. */
final class SendOptionsParser {
  private SendOptionsParser() {}

  static SendOptions parse(Map<String, Object> fields) throws InvalidFieldException {
    if (!fields.containsKey("poll")
        && !fields.containsKey("confirm")
        && !fields.containsKey("forward")) {
      return SendOptions.NONE;
    }
    JsonNode poll = tree(fields, "poll");
    JsonNode forward = tree(fields, "forward");
    return new SendOptions(
        isAbsent(poll) ? null : poll(poll),
        flag(tree(fields, "confirm"), "confirm"),
        isAbsent(forward) ? null : forward(forward));
  }

  private static Poll poll(JsonNode json) throws InvalidFieldException {
    JsonNode options = json.path("options");
    if (!options.isArray() || !options.valueStream().allMatch(JsonNode::isTextual)) {
      throw new InvalidFieldException("poll.options must be a list of strings");
    }
    return Poll.of(
        options.valueStream().map(JsonNode::asText).toList(),
        flag(json.path("multiple"), "poll.multiple"),
        flag(json.path("anonymous"), "poll.anonymous"));
  }

  private static SendOptions.ForwardSource forward(JsonNode json) throws InvalidFieldException {
    JsonNode seq = json.path("seq");
    if (!seq.isIntegralNumber() || !seq.canConvertToLong()) {
      throw new InvalidFieldException("forward.seq must be an integer");
    }
    RoomId room =
        Optional.ofNullable(json.path("room_id").textValue())
            .flatMap(RoomId::parse)
            .orElseThrow(() -> new InvalidFieldException("forward.room_id must be a room ID"));
    return new SendOptions.ForwardSource(room, seq.longValue());
  }

  private static boolean flag(JsonNode json, String name) throws InvalidFieldException {
    if (!isAbsent(json) && !json.isBoolean()) {
      throw new InvalidFieldException(name + " must be true or false");
    }
    return json.booleanValue();
  }

  private static boolean isAbsent(JsonNode json) {
    return json.isMissingNode() || json.isNull();
  }

  private static JsonNode tree(Map<String, Object> fields, String name)
      throws InvalidFieldException {
    try {
      return fields.get(name) instanceof RawJson raw
          ? Json.JSON.readTree(raw.bytes())
          : MissingNode.getInstance();
    } catch (IOException e) {
      throw new InvalidFieldException(name + " is not valid JSON");
    }
  }
}
