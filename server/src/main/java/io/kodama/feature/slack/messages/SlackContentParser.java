package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.CoreStores;
import io.kodama.core.intake.SubmissionOutcome;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.Button;
import io.kodama.model.Mentions;
import io.kodama.model.MessageText;
import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.model.UserId;
import io.kodama.model.VisibleText;
import io.kodama.platform.slack.MarkdownConverter;
import io.kodama.platform.slack.SlackButton;
import io.kodama.platform.slack.SlackMessageConverter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates a Slack message and converts it. Thread-safe; reads the names of mentions from the
 * store.
 */
public record SlackContentParser(CoreStores stores) {

  private static final int MAX_SOURCE_BYTES = 128 * 1024;
  private static final Pattern MENTION = Pattern.compile("<[@#!][^<>\n]++>");
  private static final Pattern FORMATTING = Pattern.compile("[*~`]|(?<!\\w)_");

  /** Returns the arguments of a call that make up a message, with form values decoded. */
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
    return message;
  }

  /**
   * Converts {@code text}, {@code markdown_text}, {@code blocks} and {@code attachments}.
   *
   * @throws SlackException if the message is empty, malformed or too long
   */
  public SlackContent parse(UserId bot, JsonNode message) {
    ObjectNode kept = keptFields(message);
    String source = kept.toString();
    if (source.getBytes(StandardCharsets.UTF_8).length > MAX_SOURCE_BYTES) {
      throw new SlackException(
          "msg_too_long", "A message can have at most " + MAX_SOURCE_BYTES + " bytes of JSON.");
    }
    List<Button> buttons = SlackButton.toButtons(kept);
    String markdown = toMarkdown(bot, message, kept);
    if (VisibleText.isBlank(markdown)) {
      if (buttons.isEmpty() && !kept.has("blocks")) {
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
    return new SlackContent(markdown, buttons, isReproducible(kept, markdown) ? null : source);
  }

  /** Converts a Block Kit text object or a string. Returns an empty string for anything else. */
  public String textToMarkdown(UserId bot, JsonNode text) {
    ObjectNode message = SlackJson.object().put("text", text.isTextual() ? text.asText() : "");
    if (text.isObject()) {
      message.putArray("blocks").addObject().put("type", "section").set("text", text);
    }
    return toMarkdown(bot, message, message);
  }

  /** Resolves Slack's mentions and emoji names in a text that is already Markdown. */
  public String resolveMentions(UserId bot, String markdown) {
    return IdMentionResolver.separate(
        resolveMentions(markdown, new IdMentionResolver(stores, bot)));
  }

  private static String resolveMentions(String markdown, IdMentionResolver names) {
    return TextSpans.replace(
        Shortcodes.replace(markdown, names::emoji),
        (_, literal) -> literal,
        prose ->
            MENTION
                .matcher(prose)
                .replaceAll(
                    found ->
                        Matcher.quoteReplacement(
                            SlackMessageConverter.toPlainText(found.group(), names))));
  }

  private String toMarkdown(UserId bot, JsonNode message, ObjectNode kept) {
    IdMentionResolver names = new IdMentionResolver(stores, bot);
    ObjectNode shown = kept.deepCopy();
    for (JsonNode block : shown.path("blocks")) {
      if (block instanceof ObjectNode object && block.path("type").asText().equals("markdown")) {
        object.put("text", resolveMentions(block.path("text").asText(""), names));
      }
    }
    if (!message.path("mrkdwn").asBoolean(true) && !shown.has("blocks")) {
      String plain = SlackMessageConverter.toPlainText(shown.path("text").asText(""), names);
      setMarkdownBlock(
          shown,
          TextSpans.replace(
              plain,
              (_, literal) -> literal,
              prose -> FORMATTING.matcher(prose).replaceAll("\\\\$0")));
    }
    return IdMentionResolver.separate(SlackMessageConverter.toMarkdown(shown, names));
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
    keepList(message, "blocks", block -> block.path("type").isTextual(), kept);
    keepList(message, "attachments", JsonNode::isObject, kept);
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

  private static void keepList(
      JsonNode message, String name, Predicate<JsonNode> isValid, ObjectNode kept) {
    JsonNode list = message.path(name);
    if (message.hasNonNull(name) && !(list.isArray() && list.valueStream().allMatch(isValid))) {
      throw new SlackException(
          "invalid_" + name, name + " must be an array of objects, and each block needs a type.");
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
