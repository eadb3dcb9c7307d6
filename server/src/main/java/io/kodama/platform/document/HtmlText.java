package io.kodama.platform.document;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import org.jsoup.select.NodeFilter;

/** Extracts the title and the text of an HTML page, and discards each block once it is written. */
record HtmlText(PassageWriter out) implements NodeFilter {

  private static final Set<String> SKIPPED = Set.of("script", "style", "template", "rt", "rp");

  /** The parser may add content to these after their end tags. */
  private static final Set<String> REOPENED = Set.of("#root", "html", "head", "body", "form");

  /** These separate words, although jsoup does not count all of them as blocks. */
  private static final Set<String> BREAKS =
      Set.of("br", "title", "option", "button", "textarea", "summary", "legend", "text");

  static void extract(String html, PassageWriter out) {
    HtmlText text = new HtmlText(out);
    try (StreamParser parser = new StreamParser(Parser.htmlParser()).parse(html, "")) {
      for (Iterator<Element> closed = parser.iterator(); closed.hasNext(); ) {
        Element element = closed.next();
        if (isBlock(element) && !REOPENED.contains(element.normalName())) {
          text.writeThrough(element);
        }
      }
      parser.document().filter(text);
    }
  }

  /** Writes and removes a closed block and everything before it. */
  private void writeThrough(Element block) {
    List<Element> path = new ArrayList<>();
    for (Element element = block; element != null; element = element.parent()) {
      if (SKIPPED.contains(element.normalName())) {
        return;
      }
      path.add(element);
    }
    for (int i = path.size() - 1; i > 0; i--) {
      Element parent = path.get(i);
      Element child = path.get(i - 1);
      int count = child.siblingIndex();
      for (int sibling = 0; sibling < count; sibling++) {
        parent.childNode(sibling).filter(this);
      }
      for (int sibling = count - 1; sibling >= 0; sibling--) {
        parent.childNode(sibling).remove();
      }
      separate(child);
    }
    block.filter(this);
    block.remove();
  }

  @Override
  public FilterResult head(Node node, int depth) {
    if (node instanceof TextNode text) {
      write(text);
    } else if (SKIPPED.contains(node.normalName())) {
      return FilterResult.SKIP_ENTIRELY;
    }
    separate(node);
    return FilterResult.CONTINUE;
  }

  @Override
  public FilterResult tail(Node node, int depth) {
    separate(node);
    return FilterResult.CONTINUE;
  }

  private void write(TextNode node) {
    String text = node.getWholeText();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' || c == '\r') {
        out.wrapLine();
      } else {
        out.append(c);
      }
    }
  }

  private void separate(Node node) {
    if (node instanceof Element element && isBlock(element)) {
      out.endLine();
    }
  }

  private static boolean isBlock(Element element) {
    return element.isBlock() || BREAKS.contains(element.normalName());
  }
}
