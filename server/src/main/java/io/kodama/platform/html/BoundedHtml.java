package io.kodama.platform.html;

import java.util.Iterator;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;

/** Parses untrusted HTML into a tree of bounded size and depth. Thread-safe. */
public final class BoundedHtml {

  /** In characters. */
  public static final int MAX_LENGTH = 4 << 20;

  /** Elements and attributes. Misnested tags can make a tree far larger than its source. */
  private static final int MAX_NODES = 200_000;

  /** Deeper elements become siblings, so that a traversal can recurse. */
  private static final int MAX_DEPTH = 64;

  private BoundedHtml() {}

  public static Document parse(String html) throws HtmlTooLargeException {
    if (html.length() > MAX_LENGTH) {
      throw new HtmlTooLargeException();
    }
    Parser parser = Parser.htmlParser().setMaxDepth(MAX_DEPTH);
    try (StreamParser stream = new StreamParser(parser).parse(html, "")) {
      int nodes = 0;
      for (Iterator<Element> closed = stream.iterator(); closed.hasNext(); ) {
        nodes += 1 + closed.next().attributesSize();
        if (nodes > MAX_NODES) {
          throw new HtmlTooLargeException();
        }
      }
      return stream.document();
    }
  }
}
