package io.kodama.platform.slack;

import static io.kodama.platform.slack.Fragment.PARAGRAPH;
import static io.kodama.platform.slack.Fragment.bold;
import static io.kodama.platform.slack.Fragment.join;
import static io.kodama.platform.slack.Fragment.joinText;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts <a href="https://docs.slack.dev/reference/block-kit/blocks">Block Kit</a> blocks. It
 * accepts any JSON, because imports are not validated.
 */
final class BlockKitConverter {

  /** Block Kit nests four levels at most. Deeper blocks count as unsupported. */
  private static final int MAX_DEPTH = 8;

  private static final Map<String, String> ALERT_ICONS =
      Map.of("info", "ℹ️ ", "warning", "⚠️ ", "error", "❌ ", "success", "✅ ");

  private final ElementConverter elements;
  private final TextConverter texts;
  private int depth;
  private boolean isIncomplete;

  private BlockKitConverter(ElementConverter elements) {
    this.elements = elements;
    this.texts = elements.texts;
  }

  /**
   * Converts an array of blocks.
   *
   * @param fallback mrkdwn that replaces blocks without content, and follows blocks of which one is
   *     unsupported
   */
  static Fragment convert(JsonNode blocks, String fallback, ElementConverter elements) {
    BlockKitConverter converter = new BlockKitConverter(elements);
    Fragment content = converter.blocks(blocks);
    if (!content.markdown().isBlank() && !converter.isIncomplete) {
      return content;
    }
    Fragment text = elements.texts.paragraph(elements.texts.mrkdwn(fallback));
    if (text.markdown().equals(content.markdown())) {
      return content;
    }
    return converter.isIncomplete || content.nodes().isEmpty()
        ? join(PARAGRAPH, content, text)
        : content.withMarkdown(text.markdown());
  }

  private Fragment blocks(JsonNode blocks) {
    return blocks.isEmpty()
        ? Fragment.EMPTY
        : join(PARAGRAPH, blocks.valueStream().map(this::block));
  }

  private Fragment block(JsonNode block) {
    if (block.isMissingNode() || block.isNull()) {
      return Fragment.EMPTY;
    }
    depth++;
    Fragment converted = depth > MAX_DEPTH ? unsupported(block) : convertByType(block);
    depth--;
    return converted;
  }

  private Fragment convertByType(JsonNode block) {
    return switch (block.path("type").asText()) {
      case "rich_text" -> texts.convert(block).wrap("section", "text");
      case "markdown" -> texts.paragraph(texts.names().markdown(block.path("text").asText("")));
      case "header" -> header(texts.convert(block.path("text")));
      case "divider" -> new Fragment("", Fragment.node("divider"));
      case "section" ->
          Fragment.section(
              texts.convert(block.path("text")),
              join("\n", block.path("fields").valueStream().map(texts::convert)),
              elements.convert(block.path("accessory"), block));
      case "context" ->
          join(" ", block.path("elements").valueStream().map(item -> contextItem(item, block)))
              .group("context", "elements");
      case "actions", "context_actions" -> actions(block.path("elements"), block);
      case "input" -> input(block);
      case "image" -> image(block);
      case "video" -> video(block);
      case "alert" ->
          texts.paragraph(
              ALERT_ICONS.getOrDefault(block.path("level").asText(), "") + text(block, "text"));
      case "table", "data_table" ->
          join(
              PARAGRAPH,
              texts.paragraph(bold(text(block, "caption"))),
              new TableConverter(block, elements).convert());
      case "data_visualization" -> texts.paragraph(title(block), chart(block.path("chart")));
      case "card" -> card(block);
      case "carousel" -> blocks(block.path("elements"));
      case "container" ->
          join(
              PARAGRAPH,
              texts.paragraph(
                  title(block), text(block, "rich_text_title"), text(block, "subtitle")),
              blocks(block.path("child_blocks")));
      case "layout" ->
          join(
              PARAGRAPH,
              block
                  .path("rows")
                  .valueStream()
                  .flatMap(row -> row.path("items").valueStream())
                  .map(item -> block(item.path("block"))));
      case "plan" ->
          join(
              PARAGRAPH,
              texts.paragraph(title(block)),
              join(PARAGRAPH, block.path("tasks").valueStream().map(this::task)));
      case "task_card" -> task(block);
      default ->
          block.path("fallback").isArray() ? blocks(block.path("fallback")) : unsupported(block);
    };
  }

  private Fragment unsupported(JsonNode block) {
    isIncomplete = true;
    return elements.unsupported(block.path("type").asText());
  }

  private String text(JsonNode block, String field) {
    return texts.markdown(block.path(field));
  }

  private String title(JsonNode block) {
    String text = text(block, "title");
    return text.contains("**") ? text : bold(text);
  }

  private static Fragment header(Fragment text) {
    return text.wrap("header", "text").withMarkdown(bold(text.markdown()));
  }

  /** The images of a context are icons, which the fallback omits. */
  private Fragment contextItem(JsonNode item, JsonNode block) {
    Fragment converted = elements.convert(item, block);
    return item.path("type").asText().equals("image") ? converted.withMarkdown("") : converted;
  }

  private Fragment actions(JsonNode items, JsonNode block) {
    List<Fragment> parts = items.valueStream().map(item -> elements.convert(item, block)).toList();
    boolean hasList = parts.stream().anyMatch(part -> part.markdown().startsWith("- "));
    return join(hasList ? PARAGRAPH : " · ", parts.stream()).group("actions", "elements");
  }

  private Fragment input(JsonNode block) {
    Fragment input = elements.convert(block.path("element"), block).wrap("input", "element");
    for (ObjectNode node : input.nodes()) {
      node.put("label", texts.plain(block.path("label")));
      if (block.hasNonNull("hint")) {
        node.put("hint", texts.plain(block.path("hint")));
      }
      if (block.path("optional").asBoolean()) {
        node.put("optional", true);
      }
    }
    return input.withMarkdown(
        joinText("\n", Stream.of(text(block, "label"), text(block, "hint"), input.markdown())));
  }

  private Fragment image(JsonNode block) {
    Fragment image = elements.image(block).wrap("image", "element");
    image.nodes().forEach(node -> texts.convert(block.path("title")).setIn(node, "text"));
    return image.nodes().isEmpty() ? texts.paragraph(image.markdown()) : image;
  }

  private Fragment video(JsonNode video) {
    String url = video.path("title_url").asText(video.path("video_url").asText(""));
    return join(
        "\n",
        texts.paragraph(
            MrkdwnConverter.linkOrLabel(url, text(video, "title")),
            text(video, "description"),
            joinText(" · ", Stream.of(text(video, "author_name"), text(video, "provider_name")))),
        elements
            .image(video.path("thumbnail_url").asText(""), video.path("alt_text").asText(""))
            .wrap("image", "element"));
  }

  private Fragment card(JsonNode card) {
    return join(
            "\n",
            texts.paragraph(title(card), text(card, "subtitle"), text(card, "body")),
            image(card.path("hero_image")),
            actions(card.path("actions"), card))
        .group("attachment", "blocks");
  }

  private Fragment task(JsonNode task) {
    String status = task.path("status").asText("").replace('_', ' ');
    return texts.paragraph(
        joinText(" ", Stream.of(title(task), status.isEmpty() ? "" : "(" + status + ")")),
        text(task, "details"),
        text(task, "output"),
        joinText(" · ", task.path("sources").valueStream().map(texts::link)));
  }

  /** Returns a chart as a list: one item for each segment or series. */
  private static String chart(JsonNode chart) {
    Stream<String> series =
        chart
            .path("series")
            .valueStream()
            .map(one -> one.path("name").asText() + " (" + points(one.path("data")) + ")");
    Stream<String> segments = chart.path("segments").valueStream().map(BlockKitConverter::point);
    return joinText("\n", Stream.concat(segments, series).map(item -> "- " + item));
  }

  private static String points(JsonNode points) {
    return joinText(", ", points.valueStream().map(BlockKitConverter::point));
  }

  private static String point(JsonNode point) {
    return point.path("label").asText() + ": " + point.path("value").asText();
  }
}
