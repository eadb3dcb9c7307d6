package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.linkpreviews.BlockImages;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.Button;
import io.kodama.model.Mentions;
import io.kodama.model.MessageText;
import io.kodama.model.TextSpans;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import io.kodama.platform.slack.BlockKitValidator;
import io.kodama.platform.slack.BlockReferences;
import io.kodama.platform.slack.Layout;
import io.kodama.platform.slack.MarkdownConverter;
import io.kodama.platform.slack.SlackButton;
import io.kodama.platform.slack.SlackControl;
import io.kodama.platform.slack.SlackMessageConverter;
import io.kodama.platform.slack.Surface;
import io.kodama.platform.slack.UsernameMentionResolver;
import io.kodama.platform.version.GatedFeature;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates a Slack message and converts it. Thread-safe; reads the names of mentions from the
 * store.
 */
public record SlackContentParser(CoreStores stores) {

  private static final BlockReferences IDS =
      new BlockReferences(
          _ -> Optional.empty(), SlackImages::fileOf, SlackIds::parseUser, SlackIds::parseChannel);
  private static final Pattern FORMATTING = Pattern.compile("[*~`]|(?<!\\w)_");

  /**
   * Returns the arguments of a call that make up a message, with form values decoded. Adds warnings
   * to the response.
   */
  public static ObjectNode messageOf(SlackRequest request) {
    ObjectNode message = SlackJson.object();
    for (String name : List.of("text", "markdown_text", "username")) {
      if (request.has(name)) {
        message.put(name, Objects.requireNonNullElse(request.text(name), ""));
      }
    }
    for (String name : List.of("blocks", "attachments", "metadata")) {
      JsonNode value = request.json(name);
      if (!value.isMissingNode()) {
        message.set(name, value);
      }
    }
    for (String name : List.of("mrkdwn", "reply_broadcast", "unfurl_links")) {
      if (request.has(name)) {
        message.put(name, request.flag(name));
      }
    }
    warnUnsupported(request, message);
    return message;
  }

  /** Adds a warning to the response for each type of block or element that cannot be shown. */
  public static void warnUnsupported(SlackRequest request, ObjectNode message) {
    if ((message.has("blocks") || message.has("attachments"))
        && BlockKitValidator.check(Surface.MESSAGE, message).isEmpty()) {
      request.warnUnsupported(outline(message).unsupported());
    }
  }

  /** Returns the controls of a stored message or view by ID, in order. Runs no query. */
  public static Map<String, SlackControl> controls(JsonNode source) {
    return source instanceof ObjectNode object ? outline(object).controls() : Map.of();
  }

  /** Converts without names and images. */
  private static Layout outline(ObjectNode source) {
    return SlackMessageConverter.toLayout(source, new UsernameMentionResolver(), IDS);
  }

  /**
   * Checks the blocks of a message against Slack's limits.
   *
   * @throws SlackException with the JSON pointer of each violation
   */
  public static void validate(JsonNode message) {
    validate(Surface.MESSAGE, message);
  }

  private static void validate(Surface surface, JsonNode parent) {
    Optional<BlockKitValidator.Rejection> rejection = BlockKitValidator.check(surface, parent);
    if (rejection.isPresent()) {
      throw SlackException.of(rejection.get());
    }
  }

  /**
   * Validates and converts the blocks of a view. The caller checks its other fields and its size.
   *
   * @throws SlackException with the JSON pointer of each violation
   */
  public Layout parseView(UserId bot, Surface surface, JsonNode view) {
    ObjectNode fields = SlackJson.object();
    view.forEachEntry(fields::set);
    fields.remove(List.of("text", "attachments"));
    validate(surface, fields);
    return toLayout(bot, fields, new IdMentionResolver(stores, bot));
  }

  /**
   * Converts {@code text}, {@code markdown_text}, {@code blocks} and {@code attachments}.
   *
   * @throws SlackException if the message is empty, malformed or too long
   */
  public SlackContent parse(UserId bot, JsonNode message) {
    validate(message);
    return convert(bot, message);
  }

  /** Like {@link #parse}, for a message that combines validated fields with stored ones. */
  public SlackContent convert(UserId bot, JsonNode message) {
    ObjectNode sent = keptFields(message);
    requireFits(sent.toString());
    IdMentionResolver names = new IdMentionResolver(stores, bot);
    boolean isLiteral = !message.path("mrkdwn").asBoolean(true) && !sent.has("blocks");
    Layout layout = toLayout(bot, isLiteral ? withLiteralText(sent, names) : sent, names);
    if (isLiteral) {
      layout.source().remove("blocks");
    }
    boolean storesLayout = stores.database().versions().allows(GatedFeature.SLACK_APPS);
    ObjectNode kept = storesLayout ? layout.source() : sent;
    String source = kept.toString();
    String blocks = storesLayout ? layout.messageBlocks() : null;
    requireFits(source);
    requireFits(blocks);
    List<Button> buttons = SlackButton.toButtons(kept);
    String markdown = layout.markdown();
    if (VisibleText.isBlank(markdown)) {
      if (buttons.isEmpty() && !kept.has("blocks") && blocks == null) {
        throw new SlackException("no_text");
      }
      markdown =
          buttons.isEmpty()
              ? "---"
              : String.join(" · ", buttons.stream().map(Button::label).toList());
    }
    if (!ApiJson.isText(markdown) || !ApiJson.isText(source)) {
      throw SlackException.invalidArguments(SubmissionOutcome.Reason.NOT_TEXT.text());
    }
    if (MessageText.checkLong(markdown) == MessageText.Check.TOO_LONG) {
      throw new SlackException(
          "msg_too_long",
          "A message can have at most "
              + MessageText.MAX_OTHER_BYTES
              + " bytes of text. Split it or upload a file.");
    }
    return new SlackContent(
        markdown, buttons, isReproducible(kept, markdown) ? null : source, blocks);
  }

  private static void requireFits(@Nullable String json) {
    if (json != null && !Layout.fits(json)) {
      throw new SlackException(
          "msg_too_long", "A message can have at most " + Layout.MAX_BYTES + " bytes of JSON.");
    }
  }

  /** Converts a Block Kit text object or a string. Returns an empty string for anything else. */
  public String textToMarkdown(UserId bot, JsonNode text) {
    ObjectNode message = SlackJson.object().put("text", text.isTextual() ? text.asText() : "");
    if (text.isObject()) {
      message.putArray("blocks").addObject().put("type", "section").set("text", text);
    }
    return SlackMessageConverter.toMarkdown(message, new IdMentionResolver(stores, bot));
  }

  private Layout toLayout(UserId bot, ObjectNode source, IdMentionResolver names) {
    SlackImages images = new SlackImages(new BlockImages(stores.database()), bot);
    return SlackMessageConverter.toLayout(source, names, IDS.withImages(images::pathOf));
  }

  /** Applies {@code mrkdwn: false}. */
  private static ObjectNode withLiteralText(ObjectNode message, IdMentionResolver names) {
    String plain = SlackMessageConverter.toPlainText(message.path("text").asText(""), names);
    ObjectNode copy = message.deepCopy();
    setMarkdownBlock(
        copy,
        TextSpans.replace(
            IdMentionResolver.protect(plain),
            (_, literal) -> literal,
            prose -> FORMATTING.matcher(prose).replaceAll("\\\\$0")));
    return copy;
  }

  /** Returns the fields that are stored as sent and returned to bots. */
  private static ObjectNode keptFields(JsonNode message) {
    ObjectNode kept = SlackJson.object();
    for (String name : List.of("text", "username")) {
      String value = message.path(name).asText("");
      if (!value.isEmpty()) {
        kept.put(name, value);
      }
    }
    keepList(message, "blocks", kept);
    keepList(message, "attachments", kept);
    if (message.hasNonNull("metadata")) {
      if (!message.path("metadata").isObject()) {
        throw new SlackException("invalid_metadata_format", "metadata must be an object.");
      }
      kept.set("metadata", message.path("metadata"));
    }
    String markdown = message.path("markdown_text").asText("");
    if (!markdown.isBlank()) {
      if (kept.has("text") || kept.has("blocks")) {
        throw new SlackException(
            "markdown_text_conflict", "markdown_text cannot be combined with text or blocks.");
      }
      setMarkdownBlock(kept.put("text", markdown), markdown);
    }
    return kept;
  }

  private static void keepList(JsonNode message, String name, ObjectNode kept) {
    JsonNode list = message.path(name);
    if (message.hasNonNull(name)
        && !(list.isArray() && list.valueStream().allMatch(JsonNode::isObject))) {
      throw new SlackException("invalid_" + name, name + " must be an array of objects.");
    }
    if (!list.isEmpty()) {
      kept.set(name, list);
    }
  }

  private static void setMarkdownBlock(ObjectNode message, String markdown) {
    message.putArray("blocks").addObject().put("type", "markdown").put("text", markdown);
  }

  /** Most messages are short text that converts back exactly, so they are stored as plain ones. */
  private static boolean isReproducible(ObjectNode kept, String markdown) {
    return kept.size() == 1
        && MessageText.check(null, markdown) == MessageText.Check.OK
        && Mentions.findCandidates(markdown).isEmpty()
        && MarkdownConverter.toMrkdwn(markdown, List.of()).equals(kept.path("text").asText());
  }
}
