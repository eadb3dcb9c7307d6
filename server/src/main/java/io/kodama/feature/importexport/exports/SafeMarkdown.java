package io.kodama.feature.importexport.exports;

import java.util.List;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.strikethrough.StrikethroughExtension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renders untrusted Markdown as HTML with a bounded stack and linear output. A message that exceeds
 * a limit is rendered in full as preformatted text. Thread-safe.
 */
final class SafeMarkdown {

  /** The maximum depth of the syntax tree. */
  static final int MAX_DEPTH = 64;

  /**
   * The maximum number of characters that can open an inline element. The parser recurses once for
   * each nested inline element, so this bounds its stack.
   */
  static final int MAX_DELIMITERS = 1_000;

  /** The maximum number of table cells. The parser pads short rows to the width of the header. */
  static final int MAX_CELLS = 10_000;

  /** The maximum total length of link targets. Reference links repeat their definition. */
  static final int MAX_LINK_LENGTH = 32_000;

  private static final Logger LOG = LoggerFactory.getLogger(SafeMarkdown.class);

  private static final List<Extension> EXTENSIONS =
      List.of(StrikethroughExtension.create(), TablesExtension.create());

  private final Parser parser =
      Parser.builder().extensions(EXTENSIONS).maxOpenBlockParsers(MAX_DEPTH).build();
  private final HtmlRenderer renderer =
      HtmlRenderer.builder()
          .extensions(EXTENSIONS)
          .escapeHtml(true)
          .sanitizeUrls(true)
          .softbreak("<br>\n")
          .build();

  /**
   * @param name identifies the message in the log
   */
  String render(String text, String name) {
    try {
      Node document = isCheapToParse(text) ? parser.parse(text) : null;
      return document != null && isCheapToRender(document)
          ? renderer.render(document)
          : preformatted(text);
    } catch (RuntimeException e) {
      LOG.warn("Cannot render the Markdown of {}; exporting it as plain text", name, e);
      return preformatted(text);
    }
  }

  private static boolean isCheapToParse(String text) {
    int delimiters = 0;
    long lines = 1;
    int pipes = 0;
    int columns = 0;
    for (int i = 0; i < text.length(); i++) {
      switch (text.charAt(i)) {
        case '*', '_', '~', '[' -> delimiters++;
        case '|' -> columns = Math.max(columns, ++pipes);
        case '\n', '\r' -> {
          lines++;
          pipes = 0;
        }
        default -> {}
      }
    }
    return delimiters <= MAX_DELIMITERS && lines * columns <= MAX_CELLS;
  }

  /** Walks the tree without recursion. */
  private static boolean isCheapToRender(Node document) {
    int depth = 0;
    long links = 0;
    Node node = document;
    while (depth <= MAX_DEPTH && links <= MAX_LINK_LENGTH) {
      if (node.getFirstChild() != null) {
        node = node.getFirstChild();
        depth++;
      } else {
        for (; depth > 0 && node.getNext() == null; depth--) {
          node = node.getParent();
        }
        if (depth == 0) {
          return true;
        }
        node = node.getNext();
      }
      links +=
          switch (node) {
            case Link link -> length(link.getDestination()) + length(link.getTitle());
            case Image image -> length(image.getDestination()) + length(image.getTitle());
            default -> 0;
          };
    }
    return false;
  }

  private static int length(@Nullable String text) {
    return text == null ? 0 : text.length();
  }

  static String preformatted(String text) {
    return "<pre>\n" + escaped(text) + "</pre>\n";
  }

  static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
