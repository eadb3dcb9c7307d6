package io.kodama.platform.slack;

import static io.kodama.platform.slack.Fragment.bold;
import static io.kodama.platform.slack.Fragment.join;
import static io.kodama.platform.slack.Fragment.joinText;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts Slack's message attachments, which are titled blocks of text and not files. */
public final class SlackAttachments {

  private static final Map<String, String> COLORS =
      Map.of("good", "2eb886", "warning", "daa038", "danger", "a30200");
  private static final Pattern HEX_COLOR = Pattern.compile("(?:[0-9a-f]{3}){1,2}");

  /** Further actions are ignored. Slack documents a maximum of five. */
  private static final int MAX_ACTIONS = 25;

  private final JsonNode attachment;
  private final UnaryOperator<String> textConverter;
  private final ElementConverter elements;
  private final TextConverter texts;

  SlackAttachments(
      JsonNode attachment, UnaryOperator<String> textConverter, ElementConverter elements) {
    this.attachment = attachment;
    this.textConverter = textConverter;
    this.elements = elements;
    this.texts = elements.texts;
  }

  /**
   * Returns the attachment as Markdown.
   *
   * @param textConverter converts a text to Markdown; the conversion depends on the sender
   */
  public static String toMarkdown(JsonNode attachment, UnaryOperator<String> textConverter) {
    var elements = new ElementConverter(new UsernameMentionResolver(), BlockReferences.NONE);
    return new SlackAttachments(attachment, textConverter, elements).convert().markdown();
  }

  Fragment convert() {
    Fragment pretext = texts.paragraph(text("pretext"));
    Fragment body =
        join(
            "\n",
            byline(
                "author_icon",
                MrkdwnConverter.linkOrLabel(raw("author_link"), text("author_name"))),
            title(),
            Fragment.section(
                texts.formatted(text("text")),
                Fragment.EMPTY,
                elements.image(raw("thumb_url"), "")),
            fields(),
            join(
                    "\n",
                    attachment
                        .path("actions")
                        .valueStream()
                        .limit(MAX_ACTIONS)
                        .map(action -> elements.convertLegacy(action, attachment)))
                .group("actions", "elements"),
            image());
    JsonNode blocks = attachment.path("blocks");
    if (blocks.isEmpty() && pretext.markdown().isBlank() && body.markdown().isBlank()) {
      body =
          body.nodes().isEmpty()
              ? texts.paragraph(text("fallback"))
              : body.withMarkdown(text("fallback"));
    }
    Fragment box =
        join(
                "\n",
                body,
                byline("footer_icon", text("footer")),
                blocks.isEmpty()
                    ? Fragment.EMPTY
                    : BlockKitConverter.convert(blocks, raw("fallback"), elements))
            .group("attachment", "blocks");
    box.nodes().forEach(this::putColor);
    return join("\n", pretext, box);
  }

  private Fragment byline(String iconField, String markdown) {
    return markdown.isBlank()
        ? Fragment.EMPTY
        : join(
                "",
                elements.image(raw(iconField), ""),
                texts.formatted(markdown).wrap("text", "text"))
            .group("context", "elements");
  }

  private Fragment title() {
    String title = text("title");
    return texts.paragraph(
        title.isBlank() || raw("title_link").isEmpty()
            ? bold(title)
            : MrkdwnConverter.link(raw("title_link"), title));
  }

  /** Consecutive short fields share a section with two columns. */
  private Fragment fields() {
    List<Fragment> sections = new ArrayList<>();
    List<Fragment> columns = new ArrayList<>();
    for (JsonNode field : attachment.path("fields")) {
      if (field.path("short").asBoolean()) {
        columns.add(field(field));
      } else {
        sections.add(join("\n", columns.stream()).group("section", "fields"));
        columns.clear();
        sections.add(field(field).wrap("section", "text"));
      }
    }
    sections.add(join("\n", columns.stream()).group("section", "fields"));
    return join("\n", sections.stream());
  }

  private Fragment field(JsonNode field) {
    String name = textConverter.apply(field.path("title").asText(""));
    String value = textConverter.apply(field.path("value").asText(""));
    return texts
        .formatted(joinText("\n", Stream.of(bold(name), value)))
        .withMarkdown(name.isBlank() ? value : bold(name + ":") + " " + value);
  }

  private Fragment image() {
    String url = raw("image_url");
    Fragment image = elements.image(url, "").wrap("image", "element");
    return image.nodes().isEmpty() ? texts.paragraph(url) : image.withMarkdown(url);
  }

  private void putColor(ObjectNode box) {
    String name = raw("color").strip().toLowerCase(Locale.ROOT).replace("#", "");
    String hex = COLORS.getOrDefault(name, name);
    if (HEX_COLOR.matcher(hex).matches()) {
      box.put("color", "#" + (hex.length() == 3 ? hex.replaceAll("[0-9a-f]", "$0$0") : hex));
    }
  }

  private String raw(String field) {
    return attachment.path(field).asText("");
  }

  private String text(String field) {
    return textConverter.apply(raw(field));
  }
}
