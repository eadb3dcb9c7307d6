package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.Button;
import io.kodama.model.CodePoints;
import io.kodama.model.Shortcodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A button in a Slack message that sends a callback to its bot. Buttons with a URL become links in
 * the text instead: see {@link SlackMessageConverter}.
 *
 * @param id the first valid value that no earlier button uses: {@code action_id}, then {@code
 *     value}, or for an attachment {@code value}, then {@code name}
 * @param style {@code primary}, {@code danger} or an empty string
 * @param element the button's JSON, with an {@code action_id} if it is in a block
 * @param blockId the {@code block_id} of its block, or the {@code callback_id} of its attachment.
 *     Missing IDs are derived from the position or content, so they are stable.
 */
public record SlackButton(String id, String label, String style, JsonNode element, String blockId) {

  /** Levels of JSON nesting. Block Kit needs about half as many. */
  private static final int MAX_DEPTH = 24;

  /** Returns the buttons of a message, in order. Thread-safe. */
  public static List<SlackButton> findAll(JsonNode message) {
    Map<String, SlackButton> found = new LinkedHashMap<>();
    addBlocks(message.path("blocks"), found);
    for (JsonNode attachment : message.path("attachments")) {
      addBlocks(attachment.path("blocks"), found);
      for (JsonNode action : attachment.path("actions")) {
        if (isInteractive(action)) {
          String id = chooseId(action, List.of("/value", "/name", "/text"), found.keySet());
          String label = Shortcodes.replace(action.path("text").asText(""), EmojiNames::toText);
          found.put(
              id,
              new SlackButton(
                  id,
                  label,
                  action.path("style").asText(""),
                  action,
                  attachment.path("callback_id").asText("")));
        }
      }
    }
    return List.copyOf(found.values());
  }

  /** Returns the valid buttons of a message, up to the maximum number. */
  public static List<Button> toButtons(JsonNode message) {
    return findAll(message).stream()
        .map(SlackButton::toButton)
        .filter(button -> Button.areValid(List.of(button)))
        .limit(Button.MAX_PER_MESSAGE)
        .toList();
  }

  /** Returns the original of a button from {@link #toButtons}. */
  public static Optional<SlackButton> findPressed(JsonNode message, String buttonId) {
    return findAll(message).stream().filter(button -> button.id.equals(buttonId)).findFirst();
  }

  private Button toButton() {
    boolean fits = label.codePointCount(0, label.length()) <= Button.MAX_LENGTH;
    return new Button(
        id,
        fits ? label : CodePoints.truncate(label, Button.MAX_LENGTH - 1) + "…",
        switch (style) {
          case "primary" -> Button.Style.PRIMARY;
          case "danger" -> Button.Style.DANGER;
          default -> null;
        });
  }

  private static void addBlocks(JsonNode blocks, Map<String, SlackButton> found) {
    blocks.forEach(block -> addNested(block, "block-" + found.size(), 1, found));
  }

  /** A button can be an action, an accessory, or part of a card, a container or a table. */
  private static void addNested(
      JsonNode node, String outerBlockId, int depth, Map<String, SlackButton> found) {
    String blockId = node.path("block_id").asText(outerBlockId);
    if (isInteractive(node)) {
      String id = chooseId(node, List.of("/action_id", "/value", "/text/text"), found.keySet());
      String text = node.at("/text/text").asText("");
      String label =
          node.at("/text/emoji").asBoolean(true)
              ? Shortcodes.replace(text, EmojiNames::toText)
              : text;
      JsonNode element =
          node.hasNonNull("action_id")
              ? node
              : node.<ObjectNode>deepCopy().put("action_id", hash(node));
      found.put(id, new SlackButton(id, label, node.path("style").asText(""), element, blockId));
    } else if (depth < MAX_DEPTH) {
      node.forEach(child -> addNested(child, blockId, depth + 1, found));
    }
  }

  private static boolean isInteractive(JsonNode node) {
    return node.path("type").asText().equals("button")
        && !node.hasNonNull("url")
        && node.path("visible_to_user_ids").isEmpty();
  }

  private static String chooseId(JsonNode button, List<String> pointers, Set<String> taken) {
    return pointers.stream()
        .map(pointer -> button.at(pointer).asText(""))
        .filter(id -> !id.isBlank() && Button.isValidText(id) && !taken.contains(id))
        .findFirst()
        .orElseGet(() -> hash(button) + "-" + taken.size());
  }

  private static String hash(JsonNode node) {
    return Integer.toHexString(node.toString().hashCode());
  }
}
