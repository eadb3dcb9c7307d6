package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.model.Shortcodes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts <a href="https://docs.slack.dev/reference/block-kit/blocks">Block Kit</a> blocks. */
final class BlockKitConverter {

  /** Separates paragraphs. */
  static final String PARAGRAPH_SEPARATOR = "\n\n";

  /** Block Kit nests four levels at most. Deeper blocks count as unsupported. */
  private static final int MAX_DEPTH = 8;

  private final SlackMentionResolver names;
  private int depth;
  private boolean isIncomplete;

  private BlockKitConverter(SlackMentionResolver names) {
    this.names = names;
  }

  /**
   * Returns the blocks as Markdown.
   *
   * @param fallback mrkdwn that replaces blocks without content, and follows blocks of which one is
   *     unsupported
   */
  static String toMarkdown(JsonNode blocks, String fallback, SlackMentionResolver names) {
    BlockKitConverter converter = new BlockKitConverter(names);
    String content = converter.blocks(blocks);
    if (!content.isBlank() && !converter.isIncomplete) {
      return content;
    }
    String text = MrkdwnConverter.toMarkdown(fallback, names);
    return text.equals(content) ? content : join(Stream.of(content, text), PARAGRAPH_SEPARATOR);
  }

  /** Joins the parts that are not blank. */
  static String join(Stream<String> parts, String separator) {
    return parts.filter(part -> !part.isBlank()).collect(Collectors.joining(separator));
  }

  private static String lines(String... parts) {
    return join(Stream.of(parts), "\n");
  }

  private String blocks(JsonNode blocks) {
    return join(blocks.valueStream().map(this::block), PARAGRAPH_SEPARATOR);
  }

  private String block(JsonNode block) {
    if (block.isMissingNode() || block.isNull()) {
      return "";
    }
    depth++;
    String text = depth > MAX_DEPTH ? unsupported() : convert(block);
    depth--;
    return text;
  }

  private String convert(JsonNode block) {
    return switch (block.path("type").asText()) {
      case "rich_text" -> RichTextConverter.toMarkdown(block, names);
      case "markdown" -> Shortcodes.replace(block.path("text").asText(""), names::emoji);
      case "header" -> SlackAttachments.bold(text(block.path("text")));
      case "section" ->
          lines(
              text(block.path("text")),
              join(block.path("fields").valueStream().map(this::text), "\n"),
              element(block.path("accessory")));
      case "context" -> join(block.path("elements").valueStream().map(this::text), " ");
      case "actions" -> elements(block.path("elements"));
      case "image" -> image(block);
      case "video" -> video(block);
      case "alert" -> alert(block);
      case "table", "data_table" ->
          join(
              Stream.of(SlackAttachments.bold(text(block.path("caption"))), table(block)),
              PARAGRAPH_SEPARATOR);
      case "data_visualization" -> lines(title(block), chart(block.path("chart")));
      case "card" -> card(block);
      case "carousel" -> blocks(block.path("elements"));
      case "container" ->
          join(
              Stream.of(
                  lines(
                      title(block),
                      block(block.path("rich_text_title")),
                      text(block.path("subtitle"))),
                  blocks(block.path("child_blocks"))),
              PARAGRAPH_SEPARATOR);
      case "layout" ->
          join(block.path("rows").valueStream().map(this::layoutRow), PARAGRAPH_SEPARATOR);
      case "plan" ->
          join(
              Stream.concat(
                  Stream.of(title(block)), block.path("tasks").valueStream().map(this::task)),
              PARAGRAPH_SEPARATOR);
      case "task_card" -> task(block);
      case "input" -> text(block.path("label"));
      case "divider", "context_actions" -> "";
      default -> block.path("fallback").isArray() ? blocks(block.path("fallback")) : unsupported();
    };
  }

  private String unsupported() {
    isIncomplete = true;
    return "";
  }

  /** Converts a text object or a bare string. Icons, which have no text, convert to nothing. */
  private String text(JsonNode text) {
    if (text.isTextual()) {
      return Shortcodes.replace(text.textValue(), names::emoji);
    }
    String words = text.path("text").asText("");
    return switch (text.path("type").asText()) {
      case "plain_text" -> {
        String literal = RichTextConverter.escape(words);
        yield text.path("emoji").asBoolean(true)
            ? Shortcodes.replace(literal, names::emoji)
            : literal;
      }
      case "raw_text" -> RichTextConverter.escape(words);
      case "raw_number" -> words.isEmpty() ? text.path("value").asText("") : words;
      default -> MrkdwnConverter.toMarkdown(words, names);
    };
  }

  private String title(JsonNode block) {
    JsonNode title = block.path("title");
    String text = text(title);
    return text.contains("**") ? text : SlackAttachments.bold(text);
  }

  private String elements(JsonNode elements) {
    return join(elements.valueStream().map(this::element), " · ");
  }

  /** Converts images and elements with a URL. {@link SlackButton} finds the other buttons. */
  private String element(JsonNode element) {
    return switch (element.path("type").asText()) {
      case "image" -> image(element);
      case "overflow" -> join(element.path("options").valueStream().map(this::link), " · ");
      default -> link(element);
    };
  }

  private String link(JsonNode element) {
    String url = element.path("url").asText("");
    return url.isEmpty() ? "" : MrkdwnConverter.linkOrLabel(url, text(element.path("text")));
  }

  private String image(JsonNode image) {
    String url = image.path("image_url").asText(image.path("slack_file").path("url").asText(""));
    String title = text(image.path("title"));
    return MrkdwnConverter.linkOrLabel(
        url, title.isBlank() ? image.path("alt_text").asText("") : title);
  }

  private String video(JsonNode video) {
    String url = video.path("title_url").asText(video.path("video_url").asText(""));
    return lines(
        MrkdwnConverter.linkOrLabel(url, text(video.path("title"))),
        text(video.path("description")),
        join(Stream.of(text(video.path("author_name")), text(video.path("provider_name"))), " · "));
  }

  private String alert(JsonNode alert) {
    String icon =
        switch (alert.path("level").asText()) {
          case "info" -> "ℹ️";
          case "warning" -> "⚠️";
          case "error" -> "❌";
          case "success" -> "✅";
          default -> "";
        };
    return join(Stream.of(icon, text(alert.path("text"))), " ");
  }

  private String card(JsonNode card) {
    return lines(
        title(card),
        text(card.path("subtitle")),
        text(card.path("body")),
        image(card.path("hero_image")),
        elements(card.path("actions")));
  }

  private String task(JsonNode task) {
    String status = task.path("status").asText("").replace('_', ' ');
    return lines(
        join(Stream.of(title(task), status.isEmpty() ? "" : "(" + status + ")"), " "),
        block(task.path("details")),
        block(task.path("output")),
        elements(task.path("sources")));
  }

  private String layoutRow(JsonNode row) {
    return join(
        row.path("items").valueStream().map(item -> block(item.path("block"))),
        PARAGRAPH_SEPARATOR);
  }

  /** The first row is the header. Only it is padded, because Markdown pads the other rows. */
  private String table(JsonNode table) {
    JsonNode rows = table.path("rows");
    int columns = rows.valueStream().mapToInt(JsonNode::size).max().orElse(0);
    if (columns == 0) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    for (JsonNode row : rows) {
      boolean isHeader = text.isEmpty();
      List<String> cells = row.valueStream().map(this::cell).toList();
      text.append(isHeader ? "|" : "\n|");
      cells.forEach(cell -> text.append(' ').append(cell).append(" |"));
      if (isHeader) {
        text.repeat("  |", columns - cells.size()).append("\n|").repeat(" --- |", columns);
      }
    }
    return text.toString();
  }

  private String cell(JsonNode cell) {
    String text =
        switch (cell.path("type").asText()) {
          case "rich_text" -> RichTextConverter.toMarkdown(cell, names);
          case "action_cell" -> {
            String link = element(cell.path("element"));
            yield link.isEmpty() ? text(cell.path("fallback")) : link;
          }
          default -> text(cell);
        };
    return text.strip().replace("|", "\\|").replace('\n', ' ');
  }

  /** Returns a chart as a list: one item for each segment or series. */
  private static String chart(JsonNode chart) {
    Stream<String> series =
        chart
            .path("series")
            .valueStream()
            .map(one -> one.path("name").asText() + " (" + points(one.path("data")) + ")");
    Stream<String> segments = chart.path("segments").valueStream().map(BlockKitConverter::point);
    return join(Stream.concat(segments, series).map(item -> "- " + item), "\n");
  }

  private static String points(JsonNode points) {
    return join(points.valueStream().map(BlockKitConverter::point), ", ");
  }

  private static String point(JsonNode point) {
    return point.path("label").asText() + ": " + point.path("value").asText();
  }
}
