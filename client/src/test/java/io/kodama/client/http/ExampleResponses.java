package io.kodama.client.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.WireJson;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts results whose shape differs from the server's response. */
final class ExampleResponses {

  private ExampleResponses() {}

  /** Converts to the wire format, in which the file's fields are flattened. */
  static ObjectNode files(FilePage page) {
    ObjectNode response = WireJson.write(page);
    response
        .get("files")
        .forEach(
            file -> ((ObjectNode) file).setAll((ObjectNode) ((ObjectNode) file).remove("file")));
    return response;
  }

  /** Converts to the wire format, in which the matches are pairs in a field of the message. */
  static ObjectNode searchResults(FoundPage page) {
    ObjectNode response = WireJson.write(page);
    ArrayNode messages = response.putArray("messages");
    for (FoundPost found : page.messages()) {
      ObjectNode message = messages.addObject().setAll(WireJson.write(found.message()));
      if (!found.matches().isEmpty()) {
        ArrayNode matches = message.putArray("matches");
        found.matches().forEach(match -> matches.addArray().add(match.from()).add(match.to()));
      }
    }
    return response;
  }

  /** Converts to the wire format, in which the reminder is a field of the message. */
  static ObjectNode saved(SavedPage page) {
    ObjectNode response = WireJson.write(page);
    response
        .get("messages")
        .forEach(saved -> ((ObjectNode) saved).setAll((ObjectNode) saved.get("message")));
    return response;
  }

  /** Converts a bot response to the wire format. */
  static Map<String, String> botResponse(@Nullable String text) {
    return text == null ? Map.of() : Map.of("text", text);
  }
}
