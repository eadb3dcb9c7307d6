package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the rich text blocks of Slack's editor, which consist of styled text elements. */
final class RichText {

  private RichText() {}

  static String toMarkdown(JsonNode block, Names names) {
    StringBuilder text = new StringBuilder();
    for (JsonNode part : block.path("elements")) {
      String next = part(part, names);
      if (!text.isEmpty() && text.charAt(text.length() - 1) != '\n') {
        text.append('\n');
      }
      text.append(next);
    }
    return text.toString().stripTrailing();
  }

  private static String part(JsonNode part, Names names) {
    return switch (part.path("type").asText()) {
      case "rich_text_list" -> list(part, names);
      case "rich_text_quote" -> "> " + line(part, names).stripTrailing().replace("\n", "\n> ");
      case "rich_text_preformatted" -> block(words(part).stripTrailing());
      default -> line(part, names);
    };
  }

  private static String block(String code) {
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

  private static String list(JsonNode list, Names names) {
    boolean ordered = list.path("style").asText().equals("ordered");
    String indent = "    ".repeat(Math.clamp(list.path("indent").asInt(), 0, 8));
    StringBuilder text = new StringBuilder();
    int number = list.path("offset").asInt() + 1;
    for (JsonNode item : list.path("elements")) {
      String mark = ordered ? number++ + ". " : "- ";
      String own = line(item, names).strip().replace("\n", "\n" + indent + "  ");
      text.append(indent).append(mark).append(own).append('\n');
    }
    return text.toString();
  }

  /** Returns the text of a section without formatting. */
  private static String words(JsonNode section) {
    StringBuilder text = new StringBuilder();
    for (JsonNode element : section.path("elements")) {
      text.append(element.path("text").asText(element.path("url").asText()));
    }
    return text.toString();
  }

  private static String line(JsonNode section, Names names) {
    StringBuilder text = new StringBuilder();
    for (JsonNode element : section.path("elements")) {
      text.append(styled(element(element, names), element.path("style")));
    }
    return text.toString();
  }

  private static String element(JsonNode element, Names names) {
    String text = element.path("text").asText();
    return switch (element.path("type").asText()) {
      case "text" -> element.path("style").path("code").asBoolean() ? text : literal(text);
      case "user", "canvas_user_mention" -> names.user(element.path("user_id").asText(), null);
      case "channel" -> names.channel(element.path("channel_id").asText(), null);
      case "usergroup" -> names.group(element.path("usergroup_id").asText(), null);
      case "broadcast" -> names.everybody(element.path("range").asText("here"));
      case "emoji" -> names.emoji(element.path("name").asText() + tone(element));
      case "link" -> Mrkdwn.link(element.path("url").asText(), text.isEmpty() ? null : text);
      case "date" -> Mrkdwn.linkOrLabel(element.path("url").asText(""), date(element));
      case "color" -> element.path("value").asText();
      default -> reference(element, names);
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
  private static String reference(JsonNode element, Names names) {
    String label = literal(first(element, "text", "label", "title", "name"));
    String link = Mrkdwn.linkOrLabel(element.path("url").asText(""), label);
    if (!link.isEmpty()) {
      return link;
    }
    String channel = first(element, "channel_id", "root_message_channel");
    return channel.isEmpty()
        ? first(element, "file_id", "team_id", "entity_id", "record_id", "workflow_id")
        : names.channel(channel, null);
  }

  private static String first(JsonNode element, String... fields) {
    return Stream.of(fields)
        .map(field -> element.path(field).asText(""))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static String tone(JsonNode emoji) {
    int tone = emoji.path("skin_tone").asInt();
    return tone < 2 || tone > 6 ? "" : "::skin-tone-" + tone;
  }

  /** Escapes literal characters that Markdown would interpret as formatting. */
  static String literal(String text) {
    String safe = text;
    for (String sign : new String[] {"*", "`"}) {
      if (safe.indexOf(sign) != safe.lastIndexOf(sign)) {
        safe = safe.replace(sign, "\\" + sign);
      }
    }
    return safe;
  }

  private static String styled(String text, @Nullable JsonNode style) {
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
    String back = new StringBuilder(mark).reverse().toString();
    return text.substring(0, start)
        + mark
        + (isCode ? inlineCode(core) : core)
        + back
        + text.substring(start + core.length());
  }
}
