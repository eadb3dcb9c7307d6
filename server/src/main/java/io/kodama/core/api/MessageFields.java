package io.kodama.core.api;

import static io.kodama.core.rest.CurrentValues.isBlank;
import static io.kodama.core.rest.CurrentValues.isSame;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.platform.runtime.Json;
import java.util.Set;

/** The read-only fields of a message. */
public final class MessageFields {
  /** The fields that only the request that sends a message can set. */
  private static final String FIXED_OPTIONS =
      "room_id client_id message_type quote_seq thread_seq in_room quiet buttons confirm forward file_ids";

  /** The fields that the author of a message cannot change. */
  public static final String SEND_OPTIONS = FIXED_OPTIONS + " data";

  /** A message that has never changed, and so has no {@code rev}, lacks these fields. */
  private static final Set<String> SET_BY_CHANGE = Set.of("edited_at", "pinned_at", "reactions");

  private MessageFields() {}

  /** Returns the fields that an edit does not write. */
  static ReadOnlyFields inEdit() {
    return ReadOnlyFields.inUpdate("seq message_id user_id timestamp " + FIXED_OPTIONS)
        .changing(
            "poll mentions group_mentions files confirmations request note forwarded links call blocks streaming interrupted edited_at pinned_at reactions replies",
            MessageFields::mayBeStale)
        .equivalentIf(MessageFields::isSameOption);
  }

  /** Compares an option in the form in which it is sent with the message that it created. */
  public static boolean isSameOption(String field, JsonNode body, JsonNode message) {
    JsonNode sent = body.path(field);
    return switch (field) {
      case "confirm" -> sent.booleanValue() && message.has("confirmations");
      case "note" -> sent.booleanValue() && message.has("note");
      case "request" ->
          message.path(field) instanceof ObjectNode request
              && isSame(
                  sent,
                  request
                      .deepCopy()
                      .set("assignee_ids", Json.JSON.valueToTree(request.findValues("user_id"))));
      case "file_ids" ->
          message.has("files")
              && isSame(sent, Json.JSON.valueToTree(message.path("files").findValues("file_id")));
      // A forward from a private room does not reveal its source.
      case "forward" ->
          message.path("forwarded") instanceof ObjectNode source
              && (!source.has("room_id") || isSame(sent, source));
      case "poll" ->
          message.path(field) instanceof ObjectNode poll
              && isSame(
                  sent,
                  poll.deepCopy().set("options", Json.JSON.valueToTree(poll.findValues("text"))));
      default -> false;
    };
  }

  private static boolean mayBeStale(String field, JsonNode sent, JsonNode current) {
    long rev = sent.path("rev").asLong();
    if (rev >= current.path("rev").asLong()) {
      return false;
    }
    if (field.equals("poll")) {
      return sent.path(field).findValues("text").equals(current.path(field).findValues("text"));
    }
    return rev > 0 || !SET_BY_CHANGE.contains(field) || isBlank(sent.path(field));
  }
}
