package io.kodama.feature.mailbox.mime;

import io.kodama.model.VisibleText;
import io.kodama.platform.html.BoundedHtml;
import io.kodama.platform.html.HtmlToMarkdown;
import io.kodama.platform.html.HtmlTooLargeException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/**
 * A text/html body as Markdown, without images, hidden text, layout tables and code.
 *
 * @param isShortened whether hidden text or an image that is not an attachment was removed
 */
record HtmlBody(String markdown, boolean isShortened) {

  private static final Pattern HIDDEN =
      Pattern.compile("(?i)(?<![\\w-])(?:display\\s*+:\\s*+none|visibility\\s*+:\\s*+hidden)");

  /** Gmail indents text with a block quote that has no border. */
  private static final Pattern INDENTATION =
      Pattern.compile("(?i)margin:\\s*+0(?:px)? 0(?:px)? 0(?:px)? 40px");

  /** Newsletters pad their preview text with these. */
  private static final Pattern FILLER =
      Pattern.compile("[\\u00AD\\u034F\\u200B]|(?<![\\p{L}\\p{M}])\\u200C");

  static HtmlBody of(String html) throws HtmlTooLargeException {
    Element body = BoundedHtml.parse(html);
    boolean isShortened = simplify(body, false);
    body.getElementsByTag("a").forEach(HtmlLinks::revealDestination);
    return new HtmlBody(HtmlToMarkdown.convert(body, _ -> null), isShortened);
  }

  /** Rewrites the content of an element. Returns whether something was removed. */
  private static boolean simplify(Element parent, boolean isPreformatted) {
    boolean isShortened = false;
    // Replacing all children at once takes linear time, unlike replacing each.
    List<Node> children = new ArrayList<>();
    for (Node node : parent.childNodes()) {
      if (node instanceof TextNode text) {
        addText(text.getWholeText(), isPreformatted, children);
      } else if (node instanceof Element element) {
        if (element.hasAttr("hidden") || HIDDEN.matcher(element.attr("style")).find()) {
          isShortened |= !VisibleText.isBlank(element.text());
        } else if (element.nameIs("img")) {
          if (!element.attr("src").startsWith("cid:")) {
            isShortened = true;
            addText(" " + element.attr("alt") + " ", false, children);
          }
        } else {
          boolean keepsLines =
              element.nameIs("pre") || element.attr("style").matches("(?s).*white-space: ?pre.*");
          rename(element);
          isShortened |= simplify(element, isPreformatted || keepsLines);
          children.add(element);
        }
      }
    }
    parent.empty().appendChildren(children);
    return isShortened;
  }

  private static void addText(String source, boolean isPreformatted, List<Node> nodes) {
    String text = FILLER.matcher(UntrustedText.clean(source)).replaceAll("");
    String[] lines = isPreformatted ? text.split("\n", 10_000) : new String[] {text};
    for (int i = 0; i < lines.length; i++) {
      if (i > 0) {
        nodes.add(new Element("br"));
      }
      nodes.add(new TextNode(lines[i]));
    }
  }

  private static void rename(Element element) {
    switch (element.normalName()) {
      // Messages have no headings.
      case "h1", "h2", "h3", "h4", "h5", "h6" -> {
        List<Node> content = List.copyOf(element.childNodes());
        element.empty().tagName("p").appendElement("b").appendChildren(content);
      }
      // Code is not escaped, and some clients send ordinary text as preformatted.
      case "code", "kbd", "samp", "tt" -> element.tagName("span");
      case "pre" -> element.tagName("p");
      // In Outlook, each line is a paragraph without margins, and a blank line is an empty one.
      case "p" -> {
        if (element.hasClass("MsoNormal") && !VisibleText.isBlank(element.text())) {
          element.tagName("div");
        }
      }
      case "blockquote" -> {
        if (INDENTATION.matcher(element.attr("style")).find()) {
          element.tagName("div");
        }
      }
      case "div" -> {
        if (element.hasClass("yahoo_quoted")) {
          element.tagName("blockquote");
        }
      }
      case "table" -> {
        if (isLayout(element)) {
          element.tagName("p");
        }
      }
      default -> {}
    }
  }

  private static boolean isLayout(Element table) {
    return table.attr("role").equals("presentation")
        || table.getElementsByTag("tr").size() < 2
        || table.selectFirst("img, blockquote, ul, ol, h1, h2, h3") != null;
  }
}
