package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Converts Slack's message attachments, which are titled blocks of text and not files. */
public final class SlackAttachments {

  private SlackAttachments() {}

  /**
   * Returns the attachment as Markdown.
   *
   * @param textConverter converts a text to Markdown; the conversion depends on the sender
   */
  public static String toMarkdown(JsonNode attachment, UnaryOperator<String> textConverter) {
    List<String> parts = new ArrayList<>();
    parts.add(text(attachment, "pretext", textConverter));
    parts.add(
        MrkdwnConverter.linkOrLabel(
            attachment.path("author_link").asText(""),
            text(attachment, "author_name", textConverter)));
    String title = text(attachment, "title", textConverter);
    String address = attachment.path("title_link").asText("");
    parts.add(
        title.isBlank() || address.isEmpty() ? bold(title) : MrkdwnConverter.link(address, title));
    parts.add(text(attachment, "text", textConverter));
    for (JsonNode field : attachment.path("fields")) {
      String value = text(field, "value", textConverter);
      String name = text(field, "title", textConverter);
      parts.add(name.isBlank() ? value : bold(name + ":") + " " + value);
    }
    for (JsonNode action : attachment.path("actions")) {
      String target = action.path("url").asText("");
      parts.add(
          target.isEmpty()
              ? ""
              : MrkdwnConverter.linkOrLabel(target, text(action, "text", textConverter)));
    }
    parts.add(attachment.path("image_url").asText(""));
    parts.removeIf(String::isBlank);
    if (parts.isEmpty() && attachment.path("blocks").isEmpty()) {
      parts.add(text(attachment, "fallback", textConverter));
    }
    parts.add(text(attachment, "footer", textConverter));
    return BlockKitConverter.join(parts.stream(), "\n");
  }

  private static String text(JsonNode node, String field, UnaryOperator<String> textConverter) {
    return textConverter.apply(node.path(field).asText(""));
  }

  static String bold(String text) {
    return text.isBlank() ? "" : "**" + text.strip().replace('\n', ' ') + "**";
  }
}
