package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.model.Shortcodes;
import io.kodama.model.summary.PlainText;
import io.kodama.platform.runtime.Json;
import java.util.stream.Stream;

/** Converts Block Kit's text objects. A bare string counts as plain text. */
record TextConverter(SlackMentionResolver names) {

  /** Returns a text node, or none if the text is blank. */
  Fragment convert(JsonNode text) {
    if (text.isTextual()) {
      return literal(plain(text)).withMarkdown(plain(text));
    }
    return switch (text.path("type").asText()) {
      case "plain_text", "raw_text", "raw_number" -> literal(plain(text));
      case "rich_text" -> formatted(RichTextConverter.toMarkdown(text, names));
      default -> formatted(mrkdwn(text.path("text").asText("")));
    };
  }

  String markdown(JsonNode text) {
    return convert(text).markdown();
  }

  String mrkdwn(String text) {
    return text.isEmpty() ? "" : MrkdwnConverter.toMarkdown(text, names);
  }

  /** Returns the characters to show for a text that has no formatting, such as a label. */
  String plain(JsonNode text) {
    String words = text.path("text").asText(text.asText(""));
    if (text.path("type").asText().startsWith("raw_")) {
      return words.isEmpty() && text.path("value").isNumber()
          ? text.path("value").asText("")
          : words;
    }
    String unescaped = MrkdwnConverter.unescape(words);
    return text.path("emoji").asBoolean(true)
        ? Shortcodes.replace(unescaped, names::emoji)
        : unescaped;
  }

  /** Returns a Markdown link for a button or an option, or an empty string if it has no URL. */
  String link(JsonNode element) {
    String url = element.path("url").asText("");
    return url.isEmpty() ? "" : MrkdwnConverter.linkOrLabel(url, markdown(element.path("text")));
  }

  /** Returns a text node even if the text is blank. */
  static ObjectNode required(Fragment text) {
    return text.nodes().isEmpty() ? node("") : text.nodes().getFirst();
  }

  Fragment formatted(String markdown) {
    String finished = names.finish(markdown);
    return finished.isBlank()
        ? Fragment.EMPTY
        : new Fragment(finished, node(finished).put("markdown", true));
  }

  /** Returns a section with these lines of Markdown. */
  Fragment paragraph(String... lines) {
    return paragraph(Fragment.joinText("\n", Stream.of(lines)));
  }

  Fragment paragraph(String markdown) {
    return formatted(markdown).wrap("section", "text");
  }

  private static Fragment literal(String text) {
    return text.isBlank() ? Fragment.EMPTY : new Fragment(PlainText.escape(text), node(text));
  }

  private static ObjectNode node(String text) {
    return Json.JSON.createObjectNode().put("text", text);
  }
}
