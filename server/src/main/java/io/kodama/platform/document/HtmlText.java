package io.kodama.platform.document;

import java.util.Set;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import org.jsoup.select.NodeFilter;

/** Extracts the title and the text of an HTML page. */
record HtmlText(PassageWriter out) implements NodeFilter {

  private static final Set<String> SKIPPED = Set.of("script", "style", "template", "rp");

  /** Bounds the memory of the tree. The text limit is usually reached much earlier. */
  private static final int MAX_ELEMENTS = 200_000;

  /** These separate words, although jsoup does not count all of them as blocks. */
  private static final Set<String> BREAKS =
      Set.of("br", "title", "option", "button", "textarea", "summary", "legend", "text");

  static void extract(String html, PassageWriter out) {
    try (StreamParser parser = new StreamParser(Parser.htmlParser()).parse(html, "")) {
      parser.stream().limit(MAX_ELEMENTS).forEach(_ -> {});
      parser.document().filter(new HtmlText(out));
    }
  }

  @Override
  public FilterResult head(Node node, int depth) {
    if (node instanceof TextNode text) {
      String content = text.getWholeText().replaceAll("[\r\n]", PassageWriter.WRAP);
      boolean isReading = text.parent() instanceof Element parent && parent.nameIs("rt");
      out.append(isReading ? PassageWriter.annotation(content) : content);
    } else if (SKIPPED.contains(node.normalName())) {
      return FilterResult.SKIP_ENTIRELY;
    }
    return tail(node, depth);
  }

  @Override
  public FilterResult tail(Node node, int depth) {
    if (node instanceof Element element
        && (element.isBlock() || BREAKS.contains(node.normalName()))) {
      out.append("\n");
    }
    return FilterResult.CONTINUE;
  }
}
