package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts a Slack message to Markdown: its blocks or its text, followed by its attachments. Time
 * and memory are linear in the size of the message. Thread-safe.
 */
public final class SlackMessageConverter {

  private SlackMessageConverter() {}

  /** Returns the message as Markdown, which is blank if the message has no content. */
  public static String toMarkdown(JsonNode message, SlackMentionResolver resolver) {
    String text = message.path("text").asText("");
    SlackMentionResolver labelled = new LabelledMentionResolver(resolver, text);
    String body = BlockKitConverter.toMarkdown(message.path("blocks"), text, labelled);
    List<String> parts = new ArrayList<>();
    parts.add(body);
    for (JsonNode attachment : message.path("attachments")) {
      if (isForward(attachment)) {
        parts.add(convertForward(attachment, resolver));
      } else if (body.isBlank() || !attachment.hasNonNull("from_url")) {
        // An attachment with from_url is Slack's preview of a link that is already in the text.
        parts.add(convertAttachment(attachment, resolver));
      }
    }
    return BlockKitConverter.join(parts.stream(), BlockKitConverter.PARAGRAPH_SEPARATOR);
  }

  /** Returns mrkdwn, such as a channel topic, as plain text with its names and links resolved. */
  public static String toPlainText(String mrkdwn, SlackMentionResolver resolver) {
    return MrkdwnConverter.toPlainText(mrkdwn, resolver);
  }

  /** Returns whether an attachment is a forwarded message, with its own text and files. */
  public static boolean isForward(JsonNode attachment) {
    return attachment.path("is_share").asBoolean();
  }

  private static String convertAttachment(JsonNode attachment, SlackMentionResolver resolver) {
    String fields =
        SlackAttachments.toMarkdown(
            attachment, words -> MrkdwnConverter.toMarkdown(words, resolver));
    JsonNode blocks = attachment.path("blocks");
    String fallback = attachment.path("fallback").asText("");
    return blocks.isEmpty()
        ? fields
        : BlockKitConverter.join(
            Stream.of(fields, BlockKitConverter.toMarkdown(blocks, fallback, resolver)), "\n");
  }

  /** Returns a block quote with the author, the content and the link to the original. */
  private static String convertForward(JsonNode share, SlackMentionResolver resolver) {
    String text = share.path("text").asText("");
    JsonNode original = share.path("message_blocks").path(0).path("message").path("blocks");
    JsonNode blocks = original.isEmpty() ? share.path("blocks") : original;
    String content =
        BlockKitConverter.toMarkdown(blocks, text, new LabelledMentionResolver(resolver, text));
    if (content.isBlank() && share.path("files").isEmpty()) {
      content = MrkdwnConverter.toMarkdown(share.path("fallback").asText(""), resolver);
    }
    String author = share.path("author_name").asText(share.path("author_subname").asText(""));
    String quoted =
        BlockKitConverter.join(
            Stream.of(SlackAttachments.bold(author), content, share.path("from_url").asText("")),
            "\n");
    return quoted.isEmpty() ? "" : "> " + quoted.replace("\n", "\n> ");
  }
}
