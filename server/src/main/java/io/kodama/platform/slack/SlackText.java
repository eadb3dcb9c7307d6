package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts a Slack message to Markdown: its blocks or its text, followed by its attachments. Time
 * and memory are linear in the size of the message. Thread-safe.
 */
public final class SlackText {

  private SlackText() {}

  /** Returns the message as Markdown, which is blank if the message has no content. */
  public static String of(JsonNode message, Names names) {
    String text = message.path("text").asText("");
    Names labelled = new LabelledNames(names, text);
    String own = Blocks.toMarkdown(message.path("blocks"), text, labelled);
    List<String> parts = new ArrayList<>();
    parts.add(own);
    for (JsonNode attachment : message.path("attachments")) {
      if (isForward(attachment)) {
        parts.add(forward(attachment, names));
      } else if (own.isBlank() || !attachment.hasNonNull("from_url")) {
        // An attachment with from_url is Slack's preview of a link that is already in the text.
        parts.add(attachment(attachment, names));
      }
    }
    return Blocks.join(parts.stream(), Blocks.GAP);
  }

  /** Returns mrkdwn, such as a channel topic, as plain text with its names and links resolved. */
  public static String plain(String mrkdwn, Names names) {
    return Mrkdwn.toPlainText(mrkdwn, names);
  }

  /** Returns whether an attachment is a forwarded message, with its own text and files. */
  public static boolean isForward(JsonNode attachment) {
    return attachment.path("is_share").asBoolean();
  }

  private static String attachment(JsonNode attachment, Names names) {
    String fields = Attached.toMarkdown(attachment, words -> Mrkdwn.toMarkdown(words, names));
    JsonNode blocks = attachment.path("blocks");
    String fallback = attachment.path("fallback").asText("");
    return blocks.isEmpty()
        ? fields
        : Blocks.join(Stream.of(fields, Blocks.toMarkdown(blocks, fallback, names)), "\n");
  }

  /** Returns a block quote with the author, the content and the link to the original. */
  private static String forward(JsonNode share, Names names) {
    String text = share.path("text").asText("");
    JsonNode original = share.path("message_blocks").path(0).path("message").path("blocks");
    JsonNode blocks = original.isEmpty() ? share.path("blocks") : original;
    String content = Blocks.toMarkdown(blocks, text, new LabelledNames(names, text));
    if (content.isBlank() && share.path("files").isEmpty()) {
      content = Mrkdwn.toMarkdown(share.path("fallback").asText(""), names);
    }
    String author = share.path("author_name").asText(share.path("author_subname").asText(""));
    String quoted =
        Blocks.join(
            Stream.of(Attached.bold(author), content, share.path("from_url").asText("")), "\n");
    return quoted.isEmpty() ? "" : "> " + quoted.replace("\n", "\n> ");
  }
}
