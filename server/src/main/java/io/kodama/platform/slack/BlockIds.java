package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Generates the IDs that a bot omits. Slack's are random. These are derived from the content, so
 * that a control keeps its ID when an update moves it.
 */
final class BlockIds {

  /** Levels of JSON nesting. Enough for the deepest block that is converted. */
  private static final int MAX_DEPTH = 48;

  private static final int HASH_LENGTH = 12;

  /** Blocks that need an ID inside of another block too, because they can have controls. */
  private static final Set<String> INTERACTIVE_BLOCKS =
      Set.of(
          "section",
          "actions",
          "context",
          "context_actions",
          "input",
          "card",
          "table",
          "data_table");

  private final Set<String> taken = new HashSet<>();
  private final Map<String, Integer> repetitions = new HashMap<>();

  /** Returns a copy of a message or view in which every block and control has an ID. */
  static ObjectNode complete(ObjectNode source) {
    ObjectNode copy = source.deepCopy();
    BlockIds ids = new BlockIds();
    ids.taken.addAll(copy.findValuesAsText("block_id"));
    ids.taken.addAll(copy.findValuesAsText("action_id"));
    Stream.concat(Stream.of(copy), copy.path("attachments").valueStream())
        .flatMap(parent -> parent.path("blocks").valueStream())
        .forEach(block -> ids.assign(block, "", 0));
    return copy;
  }

  /** Returns an opaque ID that depends on the parts, and differs from all earlier results. */
  String next(String... parts) {
    String seed = hash(String.join("\0", parts));
    String id = seed;
    while (!taken.add(id)) {
      id = hash(seed + repetitions.merge(seed, 1, Integer::sum));
    }
    return id;
  }

  private void assign(JsonNode node, String outerBlockId, int depth) {
    String type = node.path("type").asText();
    if (node instanceof ObjectNode object) {
      if (depth == 0 || INTERACTIVE_BLOCKS.contains(type)) {
        fill(object, "block_id", "");
      } else if (ControlConverter.isControl(type)) {
        fill(object, "action_id", outerBlockId);
        return;
      }
    }
    if (depth < MAX_DEPTH) {
      String blockId = node.path("block_id").asText(outerBlockId);
      node.forEach(child -> assign(child, blockId, depth + 1));
    }
  }

  /** The text counts only if there is no value, because it often shows a changing count. */
  private void fill(ObjectNode node, String field, String scope) {
    if (node.path(field).asText("").isEmpty()) {
      List<String> values = node.findValuesAsText("value");
      node.put(
          field,
          next(
              scope,
              node.path("type").asText(),
              node.at("/label/text").asText(),
              node.findValuesAsText("action_id").toString(),
              values.isEmpty()
                  ? node.at("/text/text").asText()
                  : new TreeSet<>(values).toString()));
    }
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
        .toString()
        .replace("-", "")
        .substring(0, HASH_LENGTH);
  }
}
