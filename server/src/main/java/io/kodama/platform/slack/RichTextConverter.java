package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.model.summary.PlainText;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the rich text blocks of Slack's editor, which consist of styled text elements. */
final class RichTextConverter {

  /** In characters, for each list item. */
  private static final long MAX_EXTRA_INDENTATION = 256;

  private RichTextConverter() {}

  static String toMarkdown(JsonNode block, SlackMentionResolver resolver) {
    StringBuilder text = new StringBuilder();
    for (JsonNode part : block.path("elements")) {
      String next = convertPart(part, resolver);
      if (!text.isEmpty() && text.charAt(text.length() - 1) != '\n') {
        text.append('\n');
      }
      text.append(next);
    }
    return text.toString().stripTrailing();
  }

  /** Returns the text without styles, with a line for each section and list item. */
  static String toPlainText(JsonNode node, SlackMentionResolver resolver) {
    Stream<String> parts =
        node.path("elements").valueStream().map(part -> toPlainText(part, resolver));
    return switch (node.path("type").asText()) {
      case "rich_text", "rich_text_list" ->
          Fragment.joinText("\n", parts.map(String::stripTrailing));
      case "rich_text_section", "rich_text_quote", "rich_text_preformatted" ->
          parts.collect(Collectors.joining());
      case "text" -> node.path("text").asText();
      default -> resolver.finish(convertElement(node, resolver));
    };
  }

  private static String convertPart(JsonNode part, SlackMentionResolver resolver) {
    return switch (part.path("type").asText()) {
      case "rich_text_list" -> list(part, resolver);
      case "rich_text_quote" ->
          "> " + convertSection(part, resolver).stripTrailing().replace("\n", "\n> ");
      case "rich_text_preformatted" -> codeBlock(plainText(part).stripTrailing());
      default -> convertSection(part, resolver);
    };
  }

  private static String codeBlock(String code) {
    String fence = delimiter(code, 3);
    return fence + "\n" + code + "\n" + fence;
  }

  private static String inlineCode(String code) {
    String ticks = delimiter(code, 1);
    String padding = code.startsWith("`") || code.endsWith("`") ? " " : "";
    return ticks + padding + code + padding + ticks;
  }

  /** Returns a run of backticks that is longer than any run in the code. */
  private static String delimiter(String code, int minLength) {
    int length = minLength;
    int run = 0;
    for (int i = 0; i < code.length(); i++) {
      run = code.charAt(i) == '`' ? run + 1 : 0;
      length = Math.max(length, run + 1);
    }
    return "`".repeat(length);
  }

  private static String list(JsonNode list, SlackMentionResolver resolver) {
    boolean ordered = list.path("style").asText().equals("ordered");
    String indent = "    ".repeat(Math.clamp(list.path("indent").asInt(), 0, 8));
    StringBuilder text = new StringBuilder();
    int number = list.path("offset").asInt() + 1;
    for (JsonNode item : list.path("elements")) {
      if (!item.isObject()) {
        continue;
      }
      String mark = ordered ? number++ + ". " : "- ";
      String own = indentLines(convertSection(item, resolver).strip(), indent);
      text.append(indent).append(mark).append(own).append('\n');
    }
    return text.toString();
  }

  /** Omits the list's indentation if it would multiply the size of an item of many short lines. */
  private static String indentLines(String item, String indent) {
    long added = item.chars().filter(c -> c == '\n').count() * indent.length();
    return item.replace(
        "\n", "\n  " + (added > item.length() + MAX_EXTRA_INDENTATION ? "" : indent));
  }

  /** Returns the text of a section without formatting. */
  private static String plainText(JsonNode section) {
    StringBuilder text = new StringBuilder();
    for (JsonNode element : section.path("elements")) {
      text.append(element.path("text").asText(element.path("url").asText()));
    }
    return text.toString();
  }

  private static String convertSection(JsonNode section, SlackMentionResolver resolver) {
    StringBuilder text = new StringBuilder();
    for (JsonNode element : section.path("elements")) {
      text.append(applyStyle(convertElement(element, resolver), element.path("style")));
    }
    return text.toString();
  }

  private static String convertElement(JsonNode element, SlackMentionResolver resolver) {
    String text = element.path("text").asText();
    return switch (element.path("type").asText()) {
      case "text" -> element.path("style").path("code").asBoolean() ? text : PlainText.escape(text);
      case "user", "canvas_user_mention" -> resolver.user(element.path("user_id").asText(), null);
      case "channel" -> resolver.channel(element.path("channel_id").asText(), null);
      case "usergroup" -> resolver.group(element.path("usergroup_id").asText(), null);
      case "broadcast" -> resolver.broadcast(element.path("range").asText("here"));
      case "emoji" -> resolver.emoji(element.path("name").asText() + skinToneSuffix(element));
      case "link" ->
          MrkdwnConverter.link(element.path("url").asText(), text.isEmpty() ? null : text);
      case "date" -> MrkdwnConverter.linkOrLabel(element.path("url").asText(""), date(element));
      case "color" -> element.path("value").asText();
      default -> reference(element, resolver);
    };
  }

  private static String date(JsonNode date) {
    long seconds = Math.clamp(date.path("timestamp").asLong(), 0, Instant.MAX.getEpochSecond());
    return date.path("fallback").asText(Instant.ofEpochSecond(seconds).toString());
  }

  /**
   * Converts a reference to a message, a canvas, a list record, an item of an app or any newer
   * object. Its URL and its label are both optional; without them, its ID remains.
   */
  private static String reference(JsonNode element, SlackMentionResolver resolver) {
    String label = PlainText.escape(firstNonEmpty(element, "text", "label", "title", "name"));
    String link = MrkdwnConverter.linkOrLabel(element.path("url").asText(""), label);
    if (!link.isEmpty()) {
      return link;
    }
    String channel = firstNonEmpty(element, "channel_id", "root_message_channel");
    return channel.isEmpty()
        ? firstNonEmpty(element, "file_id", "team_id", "entity_id", "record_id", "workflow_id")
        : resolver.channel(channel, null);
  }

  private static String firstNonEmpty(JsonNode element, String... fields) {
    return Stream.of(fields)
        .map(field -> element.path(field).asText(""))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static String skinToneSuffix(JsonNode emoji) {
    int tone = emoji.path("skin_tone").asInt();
    return tone < 2 || tone > 6 ? "" : "::skin-tone-" + tone;
  }

  private static String applyStyle(String text, @Nullable JsonNode style) {
    if (style == null || text.isBlank()) {
      return text;
    }
    String mark =
        (style.path("bold").asBoolean() ? "**" : "")
            + (style.path("italic").asBoolean() ? "_" : "")
            + (style.path("strike").asBoolean() ? "~~" : "");
    boolean isCode = style.path("code").asBoolean();
    if (mark.isEmpty() && !isCode) {
      return text;
    }
    // Markdown ignores marks that have white space on their inner side.
    String core = text.strip();
    int start = text.length() - text.stripLeading().length();
    String closingMark = new StringBuilder(mark).reverse().toString();
    return text.substring(0, start)
        + mark
        + (isCode ? inlineCode(core) : core)
        + closingMark
        + text.substring(start + core.length());
  }
}
