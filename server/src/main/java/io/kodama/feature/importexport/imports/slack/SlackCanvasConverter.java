package io.kodama.feature.importexport.imports.slack;

import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.platform.html.BoundedHtml;
import io.kodama.platform.html.HtmlToMarkdown;
import io.kodama.platform.slack.SlackMentionResolver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * Converts the HTML of a canvas, which has its own elements for lists, code and mentions.
 *
 * @param uploads returns the path of a file in the export by its ID
 */
record SlackCanvasConverter(
    SlackMentionResolver names, Function<String, Optional<String>> uploads) {

  record Canvas(String markdown, List<SourceFile> images) {}

  private static final String NUMBERED_LIST = "div[data-section-style=6] ul";
  private static final String CHECKLIST_ITEM = "div[data-section-style=7] li";
  private static final String CODE_LINE = "prettyprint";

  private static final Pattern MENTION =
      Pattern.compile(
          "@(?<user>[UW][A-Z0-9]{1,20})|#(?<room>[CG][A-Z0-9]{1,20})|@(?<all>here|channel|everyone)");
  private static final Pattern EMOJI = Pattern.compile(":?([\\w+'-]{1,100}):?");
  private static final Pattern UPLOADED_IMAGE =
      Pattern.compile("/collab-slack-blob/[^/]++/(?<id>[^/?#]++)");
  private static final Pattern WEB_URL = Pattern.compile("(?i)https?://");

  /** Follows the file name in the alternative text of an image. */
  private static final String ALT_PLACEHOLDER = "_SLACK_FILE_ALT_PLACEHOLDER_";

  /**
   * @param title becomes the first heading unless the canvas starts with one; may be empty
   */
  Canvas convert(String html, String title) throws IOException {
    Element root = BoundedHtml.parse(html).selectFirst(".quip-canvas-content");
    if (root == null) {
      throw new IOException("Slack returned a web page instead of the canvas; check the token");
    }
    Element first = root.firstElementChild();
    if (first != null && !first.nameIs("h1")) {
      root.prependElement("h1").text(title);
    }
    List<SourceFile> images = takeImages(root);
    toStandardHtml(root);
    String markdown = HtmlToMarkdown.convert(root, this::mentionOrEmoji);
    return new Canvas(MentionPlaceholders.storable(markdown), images);
  }

  /**
   * Removes the uploaded images, whose URLs can hold a token, and those without a web address.
   * Emoji and the images of other sites remain.
   */
  private List<SourceFile> takeImages(Element root) {
    List<SourceFile> images = new ArrayList<>();
    for (Element image : root.getElementsByTag("img")) {
      String url = image.attr("src").strip();
      Matcher uploaded = UPLOADED_IMAGE.matcher(url);
      boolean isUploaded = uploaded.find();
      boolean isOnWeb = WEB_URL.matcher(url).lookingAt();
      if (isUploaded || (!isOnWeb && image.closest("control") == null)) {
        String name = image.attr("alt").split(ALT_PLACEHOLDER, 2)[0];
        images.add(
            new SourceFile(
                name.isBlank() ? "image" : name,
                isUploaded ? uploads.apply(uploaded.group("id")).orElse(null) : null,
                isOnWeb ? url : null));
        image.remove();
      }
    }
    return images;
  }

  private static void toStandardHtml(Element root) {
    root.getElementsByTag("lnk").forEach(link -> link.tagName("a"));
    root.select(NUMBERED_LIST).forEach(list -> list.tagName("ol"));
    for (Element item : root.getElementsByTag("li")) {
      if (item.lastChild() instanceof Element last && last.nameIs("br")) {
        last.remove();
      }
    }
    for (Element item : root.select(CHECKLIST_ITEM)) {
      item.prependElement("input")
          .attr("type", "checkbox")
          .attr("checked", item.hasClass("checked"));
    }
    Element code = null;
    for (Element line : root.getElementsByTag("p")) {
      Element previous = line.previousElementSibling();
      if (!line.hasClass(CODE_LINE)) {
        line.tagName("div");
      } else if (code != null && previous != null && previous.hasClass(CODE_LINE)) {
        code.appendText("\n" + line.wholeText());
        line.empty();
      } else {
        code = line.tagName("pre");
      }
    }
    root.select("p." + CODE_LINE).forEach(emptied -> emptied.tagName("span"));
  }

  private @Nullable String mentionOrEmoji(Element element) {
    Element image = element.firstElementChild();
    if (element.nameIs("control") && image != null && image.nameIs("img")) {
      Matcher emoji = EMOJI.matcher(image.attr("alt"));
      return emoji.matches() ? names.emoji(emoji.group(1)) : null;
    }
    if (!element.nameIs("a") || element.hasAttr("href")) {
      return null;
    }
    Matcher mention = MENTION.matcher(element.text());
    if (!mention.matches()) {
      return null;
    }
    if (mention.group("user") != null) {
      return names.user(mention.group("user"), null);
    }
    return mention.group("room") != null
        ? names.channel(mention.group("room"), null)
        : names.broadcast(mention.group("all"));
  }
}
