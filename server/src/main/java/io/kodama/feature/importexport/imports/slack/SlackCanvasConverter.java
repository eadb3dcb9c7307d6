package io.kodama.feature.importexport.imports.slack;

import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.platform.html.BoundedHtml;
import io.kodama.platform.html.HtmlToMarkdown;
import io.kodama.platform.slack.SlackMentionResolver;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Converts the HTML of a canvas, which has its own elements for lists, code and mentions. */
record SlackCanvasConverter(SlackMentionResolver names) {

  private static final String NUMBERED_LIST = "div[data-section-style=6] ul";
  private static final String CHECKLIST_ITEM = "div[data-section-style=7] li";
  private static final String CODE_LINE = "prettyprint";

  private static final Pattern MENTION =
      Pattern.compile(
          "@(?<user>[UW][A-Z0-9]{1,20})|#(?<room>[CG][A-Z0-9]{1,20})|@(?<all>here|channel|everyone)");
  private static final Pattern EMOJI = Pattern.compile(":?([\\w+'-]{1,100}):?");

  /**
   * @param title becomes the first heading unless the canvas starts with one; may be empty
   */
  String toMarkdown(String html, String title) throws IOException {
    Element root = BoundedHtml.parse(html).selectFirst(".quip-canvas-content");
    if (root == null) {
      throw new IOException("Slack returned a web page instead of the canvas; check the token");
    }
    Element first = root.firstElementChild();
    if (first != null && !first.nameIs("h1")) {
      root.prependElement("h1").text(title);
    }
    toStandardHtml(root);
    return MentionPlaceholders.storable(HtmlToMarkdown.convert(root, this::mentionOrEmoji));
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
