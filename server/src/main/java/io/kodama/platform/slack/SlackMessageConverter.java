package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts a Slack message to Markdown and to Kodama's block model: its blocks or its text,
 * followed by its attachments. Time and memory are linear in the size of the message. Thread-safe.
 */
public final class SlackMessageConverter {

  private SlackMessageConverter() {}

  /** Returns the message as Markdown, which is blank if the message has no content. */
  public static String toMarkdown(JsonNode message, SlackMentionResolver resolver) {
    return convert(message, elementsOf(message, resolver, BlockReferences.NONE)).markdown();
  }

  /** Converts a message or a view, which is not modified. {@link BlockKitValidator} checks it. */
  public static Layout toLayout(
      ObjectNode message, SlackMentionResolver resolver, BlockReferences references) {
    ObjectNode source = BlockIds.complete(message);
    ElementConverter elements = elementsOf(source, resolver, references);
    Fragment content = convert(source, elements);
    return new Layout(
        source,
        content.markdown(),
        source.arrayNode().addAll(content.nodes()),
        elements.controls,
        elements.unsupportedTypes);
  }

  private static ElementConverter elementsOf(
      JsonNode message, SlackMentionResolver resolver, BlockReferences references) {
    return new ElementConverter(
        new LabelledMentionResolver(resolver, message.path("text").asText("")), references);
  }

  private static Fragment convert(JsonNode message, ElementConverter elements) {
    TextConverter texts = elements.texts;
    Fragment body =
        BlockKitConverter.convert(
            message.path("blocks"), message.path("text").asText(""), elements);
    List<Fragment> parts = new ArrayList<>();
    parts.add(body);
    for (JsonNode attachment : message.path("attachments")) {
      elements.nextAttachment();
      if (isForward(attachment)) {
        parts.add(texts.paragraph(convertForward(attachment, texts.names())));
      } else if (attachment.isObject()
          && (body.markdown().isBlank() || !attachment.hasNonNull("from_url"))) {
        // An attachment with from_url is Slack's preview of a link that is already in the text.
        parts.add(new SlackAttachments(attachment, texts::mrkdwn, elements).convert());
      }
    }
    Fragment all = Fragment.join(Fragment.PARAGRAPH, parts);
    return all.withMarkdown(texts.names().finish(all.markdown()));
  }

  /** Returns mrkdwn, such as a channel topic, as plain text with its names and links resolved. */
  public static String toPlainText(String mrkdwn, SlackMentionResolver resolver) {
    return MrkdwnConverter.toPlainText(mrkdwn, resolver);
  }

  /** Returns whether an attachment is a forwarded message, with its own text and files. */
  public static boolean isForward(JsonNode attachment) {
    return attachment.path("is_share").asBoolean();
  }

  /** Returns a block quote with the author, the content and the link to the original. */
  private static String convertForward(JsonNode share, SlackMentionResolver resolver) {
    String text = share.path("text").asText("");
    JsonNode original = share.path("message_blocks").path(0).path("message").path("blocks");
    JsonNode blocks = original.isEmpty() ? share.path("blocks") : original;
    String content =
        BlockKitConverter.convert(blocks, text, elementsOf(share, resolver, BlockReferences.NONE))
            .markdown();
    if (content.isBlank() && share.path("files").isEmpty()) {
      content = MrkdwnConverter.toMarkdown(share.path("fallback").asText(""), resolver);
    }
    String author = share.path("author_name").asText(share.path("author_subname").asText(""));
    String quoted =
        Fragment.joinText(
            "\n", Stream.of(Fragment.bold(author), content, share.path("from_url").asText("")));
    return quoted.isEmpty() ? "" : "> " + quoted.replace("\n", "\n> ");
  }
}
