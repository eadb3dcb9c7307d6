package io.kodama.feature.slack.events;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The events that a bot has received, without the duplicates that a retry may cause. */
record ReceivedEvents(Supplier<List<JsonNode>> callbacks) {

  List<JsonNode> all() {
    Map<JsonNode, JsonNode> byId = new LinkedHashMap<>();
    callbacks.get().forEach(one -> byId.putIfAbsent(one.get("event_id"), one.get("event")));
    return List.copyOf(byId.values());
  }

  List<String> types() {
    return all().stream().map(ReceivedEvents::type).toList();
  }

  private static String type(JsonNode event) {
    return event.path("subtype").asText(event.get("type").asText());
  }

  /** Waits for the first event of a type or subtype. */
  JsonNode awaitType(String type) {
    await().until(() -> types().contains(type));
    return all().get(types().indexOf(type));
  }

  /** Waits for a message, and returns the texts of all messages. */
  List<String> awaitText(String text) {
    return await().until(this::texts, texts -> texts.contains(text));
  }

  List<String> texts() {
    return all().stream()
        .filter(event -> type(event).equals("message"))
        .map(event -> event.get("text").asText())
        .toList();
  }
}
