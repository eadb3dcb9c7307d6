package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.model.Shortcodes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A button in a Slack message that sends a callback to its bot. Buttons with a URL become links in
 * the text instead: see {@link SlackMessageConverter}.
 *
 * @param id the first value that no earlier button uses: {@code action_id}, then {@code value}, or
 *     for an attachment {@code value}, then {@code name}
 * @param style {@code primary}, {@code danger} or an empty string
 */
public record SlackButton(String id, String label, String style) {

  /** Levels of JSON nesting. Block Kit needs about half as many. */
  private static final int MAX_DEPTH = 24;

  /** Returns the buttons of a message, in order. Thread-safe. */
  public static List<SlackButton> findAll(JsonNode message) {
    List<SlackButton> found = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    addBlocks(message.path("blocks"), 0, ids, found);
    for (JsonNode attachment : message.path("attachments")) {
      addBlocks(attachment.path("blocks"), 0, ids, found);
      for (JsonNode action : attachment.path("actions")) {
        String label = action.path("text").asText("");
        add(action, label, List.of("value", "name"), ids, found);
      }
    }
    return found;
  }

  /** A button can be an action, an accessory, or part of a card, a container or a table. */
  private static void addBlocks(
      JsonNode node, int depth, Set<String> ids, List<SlackButton> found) {
    add(node, node.path("text").path("text").asText(""), List.of("action_id", "value"), ids, found);
    if (depth < MAX_DEPTH) {
      for (JsonNode child : node) {
        addBlocks(child, depth + 1, ids, found);
      }
    }
  }

  private static void add(
      JsonNode button, String label, List<String> names, Set<String> ids, List<SlackButton> found) {
    if (!button.path("type").asText().equals("button") || button.hasNonNull("url")) {
      return;
    }
    Stream.concat(names.stream().map(name -> button.path(name).asText("")), Stream.of(label))
        .filter(id -> !id.isBlank() && !ids.contains(id))
        .findFirst()
        .ifPresent(
            id -> {
              ids.add(id);
              boolean hasEmoji = button.path("text").path("emoji").asBoolean(true);
              String displayLabel =
                  hasEmoji ? Shortcodes.replace(label, EmojiNames::toText) : label;
              found.add(new SlackButton(id, displayLabel, button.path("style").asText("")));
            });
  }
}
