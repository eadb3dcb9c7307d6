package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.CodePoints;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts the elements of one message or view, and collects its controls. Single use. */
final class ElementConverter {

  private static final Pattern TYPE_NAME = Pattern.compile("[a-z0-9_]{1,40}");

  /** All members of a room receive the same blocks, so a control cannot be limited to some. */
  private static final String AUDIENCE = "visible_to_user_ids";

  final TextConverter texts;
  final Map<String, SlackControl> controls = new LinkedHashMap<>();
  final Set<String> unsupportedTypes = new LinkedHashSet<>();

  private final BlockIds ids = new BlockIds();
  private final BlockReferences references;
  private int attachmentId;

  ElementConverter(SlackMentionResolver names, BlockReferences references) {
    this.texts = new TextConverter(names);
    this.references = references;
  }

  /** Assigns the following controls to the next attachment. */
  void nextAttachment() {
    attachmentId++;
  }

  Fragment convert(JsonNode element, JsonNode block) {
    String type = element.path("type").asText();
    return switch (type) {
      case "image" -> image(element);
      case "plain_text", "mrkdwn", "" ->
          (element.has("url") ? texts.formatted(texts.link(element)) : texts.convert(element))
              .wrap("text", "text");
      default ->
          control(
              type,
              element,
              block,
              block.path("block_id").asText(""),
              !block.path("type").asText().equals("input")
                  || block.path("dispatch_action").asBoolean());
    };
  }

  /** Converts a button or a menu of a legacy attachment. As in Slack, a link sends no action. */
  Fragment convertLegacy(JsonNode action, JsonNode attachment) {
    if (!action.isObject()) {
      return Fragment.EMPTY;
    }
    String source = action.path("data_source").asText("");
    String type =
        action.path("type").asText().equals("select")
            ? (source.isEmpty() ? "static" : source) + "_select"
            : "button";
    return control(
        type,
        action,
        attachment,
        attachment.path("callback_id").asText(""),
        action.path("url").asText("").isEmpty());
  }

  private Fragment control(
      String type, JsonNode element, JsonNode block, String blockId, boolean dispatches) {
    if (!ControlConverter.isControl(type)) {
      return unsupported(type).withMarkdown(texts.link(element));
    }
    if (!element.path(AUDIENCE).isEmpty()) {
      return unsupported(AUDIENCE);
    }
    String name = element.path("action_id").asText(element.path("name").asText());
    String id =
        ids.next(
            CodePoints.truncate(blockId, BlockKitRules.MAX_ID_LENGTH),
            type,
            name,
            element.path("value").asText());
    ControlConverter control = new ControlConverter(type, element, texts, references);
    Fragment converted = control.convert(id, dispatches);
    controls.put(
        id,
        new SlackControl(id, blockId, element, control.wire, control.options, block, attachmentId));
    return converted;
  }

  Fragment image(JsonNode image) {
    String url = image.path("image_url").asText("");
    String alt = image.path("alt_text").asText("");
    String title = texts.markdown(image.path("title"));
    return resolveImage(image, alt)
        .withMarkdown(
            MrkdwnConverter.linkOrLabel(
                url.isEmpty() ? image.at("/slack_file/url").asText("") : url,
                title.isBlank() ? alt : title));
  }

  /** Returns an image without a fallback, or nothing if it has neither a path nor a text. */
  Fragment image(String url, String alt) {
    return resolveImage(Fragment.node("image").put("image_url", url), alt);
  }

  private Fragment resolveImage(JsonNode source, String alt) {
    ObjectNode image = Fragment.node("image").put("alt", alt);
    if (source.has("slack_file") || !source.path("image_url").asText("").isEmpty()) {
      references.imagePath().apply(source).ifPresent(path -> image.put("url", path));
      references.fileId().apply(source).ifPresent(file -> image.put("file_id", file.toString()));
    }
    return image.has("url") || !alt.isEmpty() ? new Fragment("", image) : Fragment.EMPTY;
  }

  /** Returns the placeholder for a block or an element. */
  Fragment unsupported(String type) {
    String name = TYPE_NAME.matcher(type).matches() ? type : "unknown";
    unsupportedTypes.add(name);
    return new Fragment("", Fragment.node("unsupported").put("name", name));
  }
}
