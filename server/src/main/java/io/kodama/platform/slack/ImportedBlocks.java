package io.kodama.platform.slack;

import static io.kodama.platform.slack.JsonRule.ANY;
import static io.kodama.platform.slack.JsonRule.array;
import static io.kodama.platform.slack.JsonRule.byType;
import static io.kodama.platform.slack.JsonRule.matching;
import static io.kodama.platform.slack.JsonRule.object;
import static io.kodama.platform.slack.JsonRule.that;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Checks blocks of Kodama's own model that come from an export, because clients trust their shape.
 */
public final class ImportedBlocks {

  private static final JsonRule STRING = that(JsonNode::isTextual, "must provide a string");
  private static final JsonRule FLAG = that(JsonNode::isBoolean, "must provide a boolean");
  private static final JsonRule UNKNOWN = that(_ -> false, "unknown type");
  private static final JsonRule TEXT = object().required("text", STRING).optional("markdown", FLAG);
  private static final JsonRule URL =
      that(url -> MrkdwnConverter.isSafeUrl(url.asText()), "unsafe URL");
  private static final JsonRule OPTION =
      object()
          .required("value", STRING)
          .required("text", TEXT)
          .optional("description", TEXT)
          .optional("group", STRING)
          .optional("url", URL);
  private static final JsonRule CONFIRM =
      object()
          .required("title", STRING)
          .required("text", TEXT)
          .required("confirm", STRING)
          .required("deny", STRING)
          .optional("danger", FLAG);

  private static final JsonRule ELEMENT =
      byType(ImportedBlocks::requiredInElement)
          .and(
              fields(
                  STRING,
                  "id alt name label placeholder style accessibility_label button_id source format"))
          .and(
              fields(
                  FLAG, "dispatch disabled autofocus multiple multiline default_to_current_room"))
          .and(
              fields(
                  that(JsonNode::isInt, "must provide an integer"),
                  "max_selected min_length max_length"))
          .and(
              fields(
                  that(
                      number -> number.isNumber() && Double.isFinite(number.asDouble()),
                      "must provide a number"),
                  "min max"))
          .and(fields(list(STRING), "initial room_types dispatch_on"))
          .optional("text", TEXT)
          .optional("url", URL)
          .optional("confirm", CONFIRM)
          .optional("options", list(OPTION));

  private static final JsonRule BLOCK =
      byType(ImportedBlocks::requiredInBlock)
          .and(fields(STRING, "label hint name"))
          .and(fields(ELEMENT, "accessory element"))
          .optional("optional", FLAG)
          .optional("text", TEXT)
          .optional("fields", list(TEXT))
          .optional("rows", list(list(TEXT)))
          .optional("elements", list(ELEMENT))
          .optional("color", matching("#[0-9a-f]{6}"))
          .optional("blocks", ImportedBlocks::check);

  /** Levels of JSON nesting. The converter produces at most about half as many. */
  private static final int MAX_DEPTH = 20;

  private ImportedBlocks() {}

  /** Returns the blocks to store, or empty if they are invalid. */
  public static Optional<String> sanitize(JsonNode exported) {
    JsonNode blocks = exported.deepCopy();
    clean(blocks, 0);
    AtomicBoolean isValid = new AtomicBoolean(true);
    check(blocks, "", (_, _) -> isValid.set(false));
    return isValid.get() ? Optional.of(blocks.toString()).filter(Layout::fits) : Optional.empty();
  }

  /** Removes nulls, excessive nesting, and the image paths and IDs of the exporting server. */
  private static void clean(JsonNode node, int depth) {
    if (depth > MAX_DEPTH && node instanceof ContainerNode<?> container) {
      container.removeAll();
    } else if (node instanceof ObjectNode object) {
      object.properties().removeIf(field -> field.getValue().isNull());
      object.remove("file_id");
      if (node.path("type").asText().equals("image")) {
        object.remove("url");
      }
      if (!node.path("source").asText("static").equals("static")) {
        object.remove("initial");
      }
    }
    node.forEach(child -> clean(child, depth + 1));
  }

  private static void check(JsonNode blocks, String pointer, BiConsumer<String, String> report) {
    array(1, Integer.MAX_VALUE, BLOCK).check(blocks, pointer, report);
  }

  private static JsonRule requiredInBlock(String type) {
    return switch (type) {
      case "divider", "section" -> ANY;
      case "header" -> ANY.anyOf("text");
      case "context", "actions" -> ANY.anyOf("elements");
      case "image" -> ANY.required("element", ANY.required("type", matching("image")));
      case "input" -> ANY.anyOf("label").anyOf("element");
      case "table" -> ANY.anyOf("rows");
      case "attachment" -> ANY.anyOf("blocks");
      case "unsupported" -> ANY.anyOf("name");
      default -> UNKNOWN;
    };
  }

  private static JsonRule requiredInElement(String type) {
    JsonRule control = ANY.anyOf("id");
    return switch (type) {
      case "text" -> ANY.anyOf("text");
      case "image" -> ANY.anyOf("alt");
      case "unsupported" -> ANY.anyOf("name");
      case "button" -> control.anyOf("label");
      case "overflow", "checkboxes", "radio_buttons", "feedback" -> control.anyOf("options");
      case "select" -> control.required("source", matching("static|users|rooms"));
      case "date", "time", "text_input" -> control;
      case "datetime" -> control.optional("initial", list(matching("\\d{1,10}")));
      default -> UNKNOWN;
    };
  }

  private static JsonRule list(JsonRule item) {
    return array(0, Integer.MAX_VALUE, item);
  }

  /** Applies a rule to optional fields, whose names are separated by spaces. */
  private static JsonRule fields(JsonRule rule, String names) {
    return Stream.of(names.split(" ", -1))
        .map(name -> ANY.optional(name, rule))
        .reduce(ANY, JsonRule::and);
  }
}
