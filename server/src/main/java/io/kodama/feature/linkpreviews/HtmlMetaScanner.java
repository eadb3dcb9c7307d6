package io.kodama.feature.linkpreviews;

import io.kodama.model.CodePoints;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jsoup.parser.Parser;

/**
 * Reads the title and the meta tags of a page in linear time and constant memory. It splits tags,
 * comments and raw text like the tokenizer of the HTML standard, but builds no tree: the rules for
 * misnested tags can make a tree thousands of times larger than its page. The tokenizer of jsoup is
 * not public.
 */
final class HtmlMetaScanner {

  /** In characters, before entities are decoded. The rest of a value is ignored. */
  private static final int MAX_VALUE_LENGTH = 16 * 1024;

  private static final Set<String> META_ATTRIBUTES =
      Set.of("name", "property", "content", "charset", "http-equiv");
  private static final Set<String> LINK_ATTRIBUTES = Set.of("type", "href");

  private final String html;
  private final Consumer<Map<String, String>> onMeta;
  private int position;
  private int svgDepth;
  private boolean hasTitle;
  private String title = "";

  private HtmlMetaScanner(String html, Consumer<Map<String, String>> onMeta) {
    this.html = html;
    this.onMeta = onMeta;
  }

  /**
   * Returns the title, or an empty string. Values are {@linkplain #decode not decoded}.
   *
   * @param onMeta receives the standard attributes of each meta and link tag, by lowercase name
   */
  static String scan(String html, Consumer<Map<String, String>> onMeta) {
    HtmlMetaScanner scanner = new HtmlMetaScanner(html, onMeta);
    while (scanner.skipPast("<")) {
      scanner.readMarkup();
    }
    return scanner.title;
  }

  /** Decodes the character references of a title or an attribute value. */
  static String decode(String value, boolean isAttribute) {
    return Parser.unescapeEntities(
        CodePoints.truncate(value.strip(), MAX_VALUE_LENGTH), isAttribute);
  }

  private void readMarkup() {
    if (isAt("!--")) {
      skipComment();
    } else if (isAt("!") || isAt("?") || isAt("/")) {
      if (svgDepth > 0 && isAtTag("/svg")) {
        svgDepth--;
      }
      skipPast(">");
    } else if (isAt(c -> c < 0x80 && Character.isLetter(c))) {
      readElement();
    }
  }

  private void skipComment() {
    while (position < html.length() && !isAt("-->") && !isAt("--!>")) {
      position++;
    }
  }

  private void readElement() {
    String name = readWhile(c -> !endsName(c)).toLowerCase(Locale.ROOT);
    Map<String, String> attributes =
        readAttributes(name.equals("link") ? LINK_ATTRIBUTES : META_ATTRIBUTES);
    if (!skipPast(">")) {
      return;
    }
    if (name.equals("meta") || name.equals("link")) {
      onMeta.accept(attributes);
    } else if (!html.startsWith("/>", position - 2)) {
      switch (name) {
        case "svg" -> svgDepth++;
        case "title" -> readTitle();
        case "script" -> skipScript();
        case "style", "textarea", "xmp", "iframe", "noembed", "noframes" -> skipToTag("/" + name);
        default -> {}
      }
    }
  }

  private Map<String, String> readAttributes(Set<String> wanted) {
    Map<String, String> attributes = new HashMap<>();
    while (isAt(c -> c != '>')) {
      skipWhile(c -> isSpace(c) || c == '/');
      String name = readWhile(c -> !endsName(c) && c != '=').toLowerCase(Locale.ROOT);
      skipWhile(HtmlMetaScanner::isSpace);
      String value = isAt("=") ? readValue() : "";
      if (wanted.contains(name)) {
        attributes.putIfAbsent(name, value);
      }
    }
    return attributes;
  }

  private String readValue() {
    position++;
    skipWhile(HtmlMetaScanner::isSpace);
    if (!isAt("\"") && !isAt("'")) {
      return readWhile(c -> !isSpace(c) && c != '>');
    }
    char quote = html.charAt(position++);
    String value = readWhile(c -> c != quote);
    position = Math.min(position + 1, html.length());
    return value;
  }

  /** A title without an end tag ends at the next tag. */
  private void readTitle() {
    if (hasTitle || svgDepth > 0) {
      return;
    }
    hasTitle = true;
    int start = position;
    if (skipToTag("/title")) {
      title = html.substring(start, position - 1);
    } else {
      position = start;
      title = readWhile(c -> c != '<');
    }
  }

  /** Inside an HTML comment, a script can contain the start and end tags of another script. */
  private void skipScript() {
    boolean inComment = false;
    boolean inNestedScript = false;
    for (; position < html.length(); position++) {
      if (isAt("<!--")) {
        inComment = true;
      } else if (inComment && isAt("-->")) {
        inComment = false;
        inNestedScript = false;
      } else if (inComment && isAtTag("<script")) {
        inNestedScript = true;
      } else if (isAtTag("</script")) {
        if (!inNestedScript) {
          return;
        }
        inNestedScript = false;
      }
    }
  }

  private boolean skipToTag(String name) {
    while (skipPast("<")) {
      if (isAtTag(name)) {
        return true;
      }
    }
    return false;
  }

  /** Returns false, and moves to the end, if the text does not occur. */
  private boolean skipPast(String text) {
    int found = html.indexOf(text, position);
    position = found < 0 ? html.length() : found + text.length();
    return found >= 0;
  }

  private void skipWhile(IntPredicate test) {
    while (isAt(test)) {
      position++;
    }
  }

  private String readWhile(IntPredicate test) {
    int start = position;
    skipWhile(test);
    return html.substring(start, position);
  }

  private boolean isAtTag(String name) {
    int end = position + name.length();
    return end < html.length()
        && endsName(html.charAt(end))
        && html.regionMatches(true, position, name, 0, name.length());
  }

  private boolean isAt(String text) {
    return html.startsWith(text, position);
  }

  private boolean isAt(IntPredicate test) {
    return position < html.length() && test.test(html.charAt(position));
  }

  private static boolean endsName(int c) {
    return isSpace(c) || c == '/' || c == '>';
  }

  private static boolean isSpace(int c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == '\f';
  }
}
