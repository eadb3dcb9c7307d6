package io.kodama.client.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.client.fake.WireJson;
import io.kodama.client.frame.Post;
import java.util.List;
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
  static ObjectNode searchResults(SearchResults page) {
    ObjectNode response = WireJson.write(page);
    ArrayNode messages = response.putArray("messages");
    page.messages().forEach(found -> addResult(messages, found.message(), found.matches()));
    ArrayNode threads = response.putArray("threads");
    page.threads().forEach(found -> addResult(threads, found.message(), found.matches()));
    ArrayNode closeMatches = response.putArray("close_matches");
    for (CloseMatch found : page.closeMatches()) {
      ObjectNode message = addResult(closeMatches, found.message(), found.matches());
      for (CloseMatch.FileMatch file : found.fileMatches()) {
        ObjectNode json = WireJson.write(file);
        putMatches(json, file.matches());
        message.withArrayProperty("file_matches").add(json);
      }
    }
    return response;
  }

  private static ObjectNode addResult(ArrayNode list, Post post, List<FoundPost.Match> matches) {
    ObjectNode message = list.addObject().setAll(WireJson.write(post));
    putMatches(message, matches);
    return message;
  }

  private static void putMatches(ObjectNode parent, List<FoundPost.Match> matches) {
    if (!matches.isEmpty()) {
      ArrayNode pairs = parent.putArray("matches");
      matches.forEach(match -> pairs.addArray().add(match.from()).add(match.to()));
    }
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
