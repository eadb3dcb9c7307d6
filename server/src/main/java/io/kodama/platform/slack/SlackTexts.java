package io.kodama.platform.slack;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.platform.runtime.Json;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the texts of a Slack message that a user can see, including fallbacks and the dialogs of
 * buttons.
 */
public final class SlackTexts {
  /**
   * The value of an attachment's field is not here, because a button's value is hidden. It is in
   * the Markdown.
   */
  private static final Set<String> VISIBLE_FIELDS =
      Set.of(
          "text",
          "username",
          "title",
          "pretext",
          "fallback",
          "footer",
          "author_name",
          "alt_text",
          "alt",
          "label",
          "accessibility_label",
          "hint",
          "placeholder",
          "description",
          "group",
          "confirm",
          "deny",
          "initial_value",
          "ok_text",
          "dismiss_text");

  private SlackTexts() {}

  /**
   * Returns the texts in the JSON of a message, or of its converted blocks, that the server has
   * serialized.
   */
  public static Stream<String> visibleIn(String message) {
    Stream.Builder<String> texts = Stream.builder();
    try {
      collect(Json.JSON.readTree(message), texts);
    } catch (JsonProcessingException e) {
      texts.add(message); // nested beyond the parser's limit
    }
    return texts.build();
  }

  private static void collect(JsonNode node, Stream.Builder<String> texts) {
    if (node.isArray()) {
      node.forEach(item -> collect(item, texts));
    }
    node.forEachEntry(
        (name, value) -> {
          if (value.isTextual() && VISIBLE_FIELDS.contains(name)) {
            texts.add(value.asText());
          } else if (!name.equals("metadata")) {
            collect(value, texts);
          }
        });
  }
}
