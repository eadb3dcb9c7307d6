package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Converts Slack's message attachments, which are titled blocks of text and not files. */
public final class Attached {

  private Attached() {}

  /**
   * Returns the attachment as Markdown.
   *
   * @param words converts a text to Markdown; the conversion depends on the sender
   */
  public static String toMarkdown(JsonNode attached, UnaryOperator<String> words) {
    List<String> parts = new ArrayList<>();
    parts.add(text(attached, "pretext", words));
    parts.add(
        Mrkdwn.linkOrLabel(
            attached.path("author_link").asText(""), text(attached, "author_name", words)));
    String title = text(attached, "title", words);
    String address = attached.path("title_link").asText("");
    parts.add(title.isBlank() || address.isEmpty() ? bold(title) : Mrkdwn.link(address, title));
    parts.add(text(attached, "text", words));
    for (JsonNode field : attached.path("fields")) {
      String value = text(field, "value", words);
      String name = text(field, "title", words);
      parts.add(name.isBlank() ? value : bold(name + ":") + " " + value);
    }
    for (JsonNode action : attached.path("actions")) {
      String target = action.path("url").asText("");
      parts.add(target.isEmpty() ? "" : Mrkdwn.linkOrLabel(target, text(action, "text", words)));
    }
    parts.add(attached.path("image_url").asText(""));
    parts.removeIf(String::isBlank);
    if (parts.isEmpty() && attached.path("blocks").isEmpty()) {
      parts.add(text(attached, "fallback", words));
    }
    parts.add(text(attached, "footer", words));
    return Blocks.join(parts.stream(), "\n");
  }

  private static String text(JsonNode node, String field, UnaryOperator<String> words) {
    return words.apply(node.path(field).asText(""));
  }

  static String bold(String text) {
    return text.isBlank() ? "" : "**" + text.strip().replace('\n', ' ') + "**";
  }
}
