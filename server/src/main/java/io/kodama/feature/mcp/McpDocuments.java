package io.kodama.feature.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.RequestFields;
import io.kodama.platform.runtime.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements {@code search} and {@code fetch} in the format that ChatGPT requires for deep research
 * and company knowledge. A document is a message with its thread or the messages around it.
 */
record McpDocuments(McpApiCaller api, McpResultEnricher enricher) {
  private static final int MAX_RESULTS = 20;
  private static final int MAX_CONTEXT_MESSAGES = 21;
  private static final int MAX_REPLIES = 100;

  /** A document ID, {@code ROOM/SEQ}, or a permalink. */
  private static final Pattern ID =
      Pattern.compile("(?:.*/r/)?([0-9]+)(?:/thread/[0-9]+)?/([0-9]+)");

  /** Returns a page of the search API, with close matches. */
  ObjectNode findMessages(ApiRequest user, Map<String, Object> arguments) {
    Map<String, Object> query = new HashMap<>(arguments);
    query.put("close", true);
    return enricher.enrich(user, api.call(user, "GET", "/search", query));
  }

  ObjectNode search(ApiRequest user, Map<String, Object> arguments) {
    Object query = RequestFields.required(arguments.get("query"), "query");
    ObjectNode page = findMessages(user, Map.of("q", query, "sort", "best", "limit", MAX_RESULTS));
    ObjectNode response = Json.JSON.createObjectNode();
    ArrayNode results = response.putArray("results");
    Stream.of("messages", "close_matches")
        .flatMap(list -> page.path(list).valueStream())
        .limit(MAX_RESULTS)
        .forEach(message -> results.add(document(message, textOf(message) + excerptsOf(message))));
    return page.has("incomplete") ? response.put("incomplete", true) : response;
  }

  private static String excerptsOf(JsonNode message) {
    return message
        .path("file_matches")
        .valueStream()
        .map(match -> "\n" + match.path("excerpt").asText())
        .collect(Collectors.joining());
  }

  ObjectNode fetch(ApiRequest user, Map<String, Object> arguments) {
    Matcher id = ID.matcher(RequestFields.required(arguments.get("id"), "id").toString());
    if (!id.matches()) {
      throw ApiException.invalid("id must be the id of a search result or a message's permalink");
    }
    ObjectNode message = readMessage(user, id.group(1), id.group(2));
    message.set("messages", readContext(user, message));
    return document(
        enricher.enrich(user, message),
        message
            .path("messages")
            .valueStream()
            .map(McpDocuments::lineOf)
            .collect(Collectors.joining("\n")));
  }

  private ArrayNode readContext(ApiRequest user, ObjectNode message) {
    String room = message.path("room_id").asText();
    long seq = message.path("seq").asLong();
    if (!message.has("thread_seq") && !message.has("replies")) {
      return readPage(
          user,
          Map.of(
              "room_id", room, "in_room", true, "around_seq", seq, "limit", MAX_CONTEXT_MESSAGES));
    }
    long root = message.path("thread_seq").asLong(seq);
    String position = root == seq ? "after_seq" : "around_seq";
    return readPage(
            user, Map.of("room_id", room, "thread_seq", root, position, seq, "limit", MAX_REPLIES))
        .insert(0, readMessage(user, room, Long.toString(root)));
  }

  private ObjectNode readMessage(ApiRequest user, String room, String seq) {
    return api.call(
        user, "GET", "/rooms/:room_id/messages/:seq", Map.of("room_id", room, "seq", seq));
  }

  private ArrayNode readPage(ApiRequest user, Map<String, Object> query) {
    return api.call(user, "GET", "/rooms/:room_id/messages", query).withArrayProperty("messages");
  }

  private static ObjectNode document(JsonNode message, String text) {
    return Json.JSON
        .createObjectNode()
        .put("id", message.path("room_id").asText() + "/" + message.path("seq"))
        .put("title", message.path("room_name").asText() + ": " + headingOf(message))
        .put("text", text)
        .put("url", message.path("permalink").asText());
  }

  /** Indents further lines, so that they do not look like another author's message. */
  private static String lineOf(JsonNode message) {
    return headingOf(message) + ": " + textOf(message).replaceAll("\\R", "\n  ");
  }

  private static String headingOf(JsonNode message) {
    return message.at("/author/display_name").asText("Unknown user")
        + ", "
        + message.path("timestamp").asText();
  }

  private static String textOf(JsonNode message) {
    StringJoiner text = new StringJoiner("\n").add(message.path("content").asText());
    for (JsonNode option : message.at("/poll/options")) {
      text.add(
          "Option: %s (votes: %d)"
              .formatted(option.path("text").asText(), option.path("count").asInt()));
    }
    if (message.get("request") instanceof ObjectNode request) {
      String due = request.path("due_date").asText(request.path("due_at").asText("none"));
      text.add(
          "Request: %s (status: %s, due: %s)"
              .formatted(request.path("kind").asText(), request.path("status").asText(), due));
    }
    message.path("files").forEach(file -> text.add("File: " + file.path("name").asText()));
    if (message.has("forwarded")) {
      text.add("Forwarded: " + textOf(message.get("forwarded")));
    }
    return text.toString();
  }
}
