package io.kodama.platform.html;

import io.kodama.model.text.InvisibleMarkers;
import io.kodama.platform.html.MarkdownLine.Style;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/**
 * Converts a tree of {@link BoundedHtml} to Kodama's Markdown. The document's text forms no markup
 * and mentions no one. An image becomes a link, so nothing is loaded. Only notes render headings.
 */
public final class HtmlToMarkdown {

  /** In characters. */
  private static final int MAX_LENGTH = 2 << 20;

  private static final Pattern SAFE_URL =
      Pattern.compile("(?i)(?:https?://|mailto:|tel:)[^\\p{Cc}]{1,4000}");
  private static final Pattern UNSAFE_IN_URL = Pattern.compile("[ ()<>`|\\\\]");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

  private final Function<Element, @Nullable String> custom;
  private final StringBuilder out = new StringBuilder();
  private final MarkdownLine line = new MarkdownLine();

  /** A table cell has one line, without block markers. */
  private final boolean isCell;

  private String quote = "";
  private int listDepth;

  /** The marker of the heading or list item that the next line starts. */
  private String marker = "";

  private boolean needsBlankLine;
  private String lastQuote = "";

  private HtmlToMarkdown(Function<Element, @Nullable String> custom, boolean isCell) {
    this.custom = custom;
    this.isCell = isCell;
  }

  /**
   * @param custom returns the Markdown of an inline element such as a mention, or null to convert
   *     the element as usual
   */
  public static String convert(Element root, Function<Element, @Nullable String> custom)
      throws HtmlTooLargeException {
    return new HtmlToMarkdown(custom, false).convert(root);
  }

  private String convert(Element root) throws HtmlTooLargeException {
    block(root, Style.PLAIN);
    return out.toString();
  }

  static void checkLength(CharSequence markdown) throws HtmlTooLargeException {
    if (markdown.length() > MAX_LENGTH) {
      throw new HtmlTooLargeException();
    }
  }

  private void children(Element parent, Style style) throws HtmlTooLargeException {
    for (Node node : parent.childNodes()) {
      if (node instanceof TextNode text) {
        line.addText(text.getWholeText(), style);
      } else if (node instanceof Element element) {
        element(element, style);
      }
    }
  }

  private void element(Element element, Style style) throws HtmlTooLargeException {
    String replacement = custom.apply(element);
    if (replacement != null) {
      line.addMarkdown(replacement, style);
      return;
    }
    String tag = element.normalName();
    switch (tag) {
      case "head", "script", "style", "template", "title" -> {}
      case "br" -> {
        if (!endLine()) {
          separate();
        }
      }
      case "a" -> children(element, link(element.attr("href"), style));
      case "img" -> image(element, style);
      case "h1", "h2", "h3", "h4", "h5", "h6" -> heading(element, style);
      case "ul", "ol" -> list(element, style);
      case "blockquote" -> quote(element, style);
      case "pre" -> codeBlock(element.wholeText());
      case "table" -> table(element, style);
      case "p", "hr" -> paragraph(element, style);
      case "div",
          "li",
          "tr",
          "td",
          "th",
          "dt",
          "dd",
          "caption",
          "section",
          "article",
          "header",
          "footer",
          "figure",
          "center",
          "address",
          "summary" ->
          block(element, style);
      default -> children(element, style.within(tag));
    }
  }

  private void block(Element element, Style style) throws HtmlTooLargeException {
    endLine();
    children(element, style);
    endLine();
  }

  private void paragraph(Element element, Style style) throws HtmlTooLargeException {
    separate();
    children(element, style);
    separate();
  }

  private static Style link(String address, Style style) {
    String url = address.strip();
    return SAFE_URL.matcher(url).matches()
        ? style.linkedTo(
            UNSAFE_IN_URL
                .matcher(url)
                .replaceAll(unsafe -> "%%%02X".formatted((int) unsafe.group().charAt(0))))
        : style;
  }

  private void image(Element image, Style style) {
    Style linked = style.url() == null ? link(image.attr("src"), style) : style;
    String url = linked.url();
    line.addText(image.attr("alt").isBlank() && url != null ? url : image.attr("alt"), linked);
  }

  private void heading(Element heading, Style style) throws HtmlTooLargeException {
    if (isCell || listDepth > 0 || !quote.isEmpty()) {
      block(heading, style.within("b"));
      return;
    }
    separate();
    marker = "#".repeat(Math.min(3, heading.normalName().charAt(1) - '0')) + " ";
    block(heading, style);
    marker = "";
  }

  private void quote(Element element, Style style) throws HtmlTooLargeException {
    separate();
    String outer = quote;
    quote += "> ";
    block(element, style);
    quote = outer;
    separate();
  }

  private void list(Element list, Style style) throws HtmlTooLargeException {
    separate();
    listDepth++;
    // Kodama takes a marker without an adjacent item for a dash or a date.
    boolean isSparse = list.childrenSize() == 1 || list.selectFirst("br, p ~ p") != null;
    int number = number(list.attr("start"), 1);
    for (Node node : list.childNodes()) {
      if (node instanceof Element item && item.nameIs("li")) {
        endLine();
        number = number(item.attr("value"), number);
        marker = itemMarker(item, list.nameIs("ol") ? number++ + ". " : "- ", isSparse);
        block(item, style);
        marker = "";
      } else if (node instanceof Element other) {
        element(other, style);
      } else if (node instanceof TextNode text) {
        line.addText(text.getWholeText(), style);
      }
    }
    endLine();
    listDepth--;
    separate();
  }

  private static int number(String text, int fallback) {
    return NUMBER.matcher(text).matches() ? Integer.parseInt(text) : fallback;
  }

  private static String itemMarker(Element item, String bullet, boolean isSparse) {
    Element first = item.firstElementChild();
    if (first != null && first.nameIs("input") && first.attr("type").equals("checkbox")) {
      return first.hasAttr("checked") ? "- [x] " : "- [ ] ";
    }
    return isSparse ? bullet + InvisibleMarkers.ITEM : bullet;
  }

  private void codeBlock(String code) throws HtmlTooLargeException {
    if (isCell) {
      line.addText(code, Style.PLAIN.within("code"));
    } else if (!code.isBlank()) {
      separate();
      String fence = MarkdownLine.backticksAround(code, 3);
      writeLine(fence);
      for (String each : code.stripTrailing().lines().toList()) {
        writeLine(each.replace('\u00a0', ' '));
      }
      writeLine(fence);
      separate();
    }
  }

  /** A table of one column, or with tables in it, is a layout. */
  private void table(Element table, Style style) throws HtmlTooLargeException {
    List<Element> rows = table.getElementsByTag("tr");
    int columns = rows.stream().mapToInt(Element::childrenSize).max().orElse(0);
    if (isCell || columns < 2 || table.getElementsByTag("table").size() > 1) {
      paragraph(table, style);
      return;
    }
    separate();
    for (Element caption : table.getElementsByTag("caption")) {
      paragraph(caption, style);
    }
    for (Element row : rows) {
      List<String> cells = new ArrayList<>();
      int length = 0;
      for (Element cell : row.children()) {
        cells.add(new HtmlToMarkdown(custom, true).convert(cell).replace("|", "\\|"));
        if ((length += cells.getLast().length()) > MAX_LENGTH) {
          throw new HtmlTooLargeException();
        }
      }
      boolean isHeader = row.equals(rows.getFirst());
      writeLine(
          "| "
              + String.join(" | ", cells)
              + " |"
              + "  |".repeat(isHeader ? columns - cells.size() : 0));
      if (isHeader) {
        writeLine("|" + " --- |".repeat(columns));
      }
    }
    separate();
  }

  /** Ends the line and, outside a list, the paragraph. */
  private void separate() throws HtmlTooLargeException {
    endLine();
    needsBlankLine |= listDepth == 0;
  }

  /** Returns false if the line was empty. */
  private boolean endLine() throws HtmlTooLargeException {
    String text = line.take();
    if (!text.isEmpty()) {
      writeLine(text);
    }
    return !text.isEmpty();
  }

  private void writeLine(String text) throws HtmlTooLargeException {
    if (isCell) {
      out.append(out.isEmpty() ? "" : " ").append(text);
    } else {
      if (!out.isEmpty()) {
        String shared = quote.length() < lastQuote.length() ? quote : lastQuote;
        out.append(needsBlankLine ? "\n" + shared.strip() + "\n" : "\n");
      }
      out.append(quote).repeat("    ", Math.max(0, listDepth - 1));
      out.append(listDepth > 0 && marker.isEmpty() ? "  " : marker).append(text);
    }
    marker = "";
    needsBlankLine = false;
    lastQuote = quote;
    checkLength(out);
  }
}
