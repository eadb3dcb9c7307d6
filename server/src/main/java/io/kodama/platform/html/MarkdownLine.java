package io.kodama.platform.html;

import static io.kodama.model.text.InvisibleMarkers.ESCAPE;
import static io.kodama.model.text.InvisibleMarkers.PIN;

import io.kodama.model.TextSpans;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the styled text of one line, and writes it as Markdown. Literal text gets the invisible
 * markers of the web app's editor, which unlike backslashes work in any context. Not thread-safe.
 */
final class MarkdownLine {

  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Cc}\u00a0\u2028\u2029]++");
  private static final Pattern MARKERS = Pattern.compile("[\u2060\u2063\u2064]");
  private static final Pattern BACKTICKS = Pattern.compile("`++");

  /** All but the underscores of snake_case, the backslashes of a path and a single tilde. */
  private static final Pattern SYNTAX =
      Pattern.compile(
          "[*`\\[\\]]|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])|\\\\(?![\\p{L}\\p{N} ])|(?<![^~])~|~(?![^~])");

  private static final Pattern MENTION = Pattern.compile("(?<![A-Za-z0-9])[@＠](?! )");
  private static final Pattern BLOCK_MARKER =
      Pattern.compile("(?:-|#{1,3}|\\d{1,9}[.)]) |[-: ]*+\\|");

  /** Emphasis between spaces and around words works without pins. */
  private static final Pattern NEEDLESS_PINS =
      Pattern.compile(
          "(?<![^ ])\u2060(\\*\\*?|~~)\u2060(?=[\\p{L}\\p{N}])([^\u2060]++)(?<=[\\p{L}\\p{N}])\u2060\\1\u2060(?![^ .,])");

  /**
   * @param url the target of the enclosing link
   */
  record Style(boolean bold, boolean italic, boolean struck, boolean code, @Nullable String url) {
    static final Style PLAIN = new Style(false, false, false, false, null);

    /** Returns the style within an element. */
    Style within(String tag) {
      return switch (tag) {
        case "b", "strong" -> new Style(true, italic, struck, code, url);
        case "i", "em" -> new Style(bold, true, struck, code, url);
        case "s", "del", "strike" -> new Style(bold, italic, true, code, url);
        case "code", "kbd", "samp", "tt" -> new Style(bold, italic, struck, true, url);
        default -> this;
      };
    }

    Style linkedTo(String target) {
      return new Style(bold, italic, struck, code, target);
    }
  }

  private record Run(StringBuilder text, Style style, boolean isMarkdown) {}

  private final List<Run> runs = new ArrayList<>();

  /** Adds literal text, and collapses its white space as a browser does. */
  void addText(String text, Style style) {
    String words = SPACES.matcher(MARKERS.matcher(text).replaceAll("")).replaceAll(" ");
    Run last = runs.isEmpty() ? null : runs.getLast();
    if (words.startsWith(" ")
        && (last == null || last.text.charAt(last.text.length() - 1) == ' ')) {
      words = words.substring(1);
    }
    if (last != null && !last.isMarkdown && last.style.equals(style)) {
      last.text.append(words);
    } else if (!words.isEmpty()) {
      runs.add(new Run(new StringBuilder(words), style, false));
    }
  }

  void addMarkdown(String markdown, Style style) {
    if (!markdown.isEmpty()) {
      runs.add(new Run(new StringBuilder(markdown), style, true));
    }
  }

  /** Returns the Markdown, which starts no block, and empties the line. */
  String take() throws HtmlTooLargeException {
    StringBuilder text = new StringBuilder();
    for (Run run : runs) {
      write(run, text);
      HtmlToMarkdown.checkLength(text);
    }
    runs.clear();
    return escapeBlock(NEEDLESS_PINS.matcher(text.toString().strip()).replaceAll("$1$2$1"));
  }

  /** Returns the Markdown of a line of plain text, and keeps its white space. */
  static String literal(String text) {
    String line =
        escape(MARKERS.matcher(text).replaceAll("").replace("\t", "    ").stripTrailing());
    return line.startsWith(" ") ? PIN + line : escapeBlock(line);
  }

  private static String escapeBlock(String line) {
    if (line.startsWith(">")) {
      return ESCAPE + line;
    }
    return BLOCK_MARKER.matcher(line).lookingAt() ? PIN + line : line;
  }

  /** Spaces stay outside the delimiters. */
  private static void write(Run run, StringBuilder out) {
    String text = run.text.toString();
    String core = text.strip();
    if (core.isEmpty()) {
      out.append(' ');
      return;
    }
    Style style = run.style;
    String markdown = run.isMarkdown ? core : style.code ? code(core) : escape(core);
    if (style.url != null && !style.url.equals(core)) {
      markdown = "[" + markdown + "](" + style.url + ")";
    }
    markdown = delimit(style.struck, "~~", delimit(style.italic, "*", markdown));
    out.append(text.startsWith(" ") ? " " : "")
        .append(delimit(style.bold, "**", markdown))
        .append(text.endsWith(" ") ? " " : "");
  }

  private static String delimit(boolean isOn, String mark, String text) {
    return isOn ? PIN + mark + PIN + text + PIN + mark + PIN : text;
  }

  private static String code(String text) {
    String ticks = backticksAround(text, 1);
    String padding = text.startsWith("`") || text.endsWith("`") ? " " : "";
    return ticks + padding + text + padding + ticks;
  }

  /** Returns more backticks than any run in the code has. */
  static String backticksAround(String code, int minLength) {
    int longest =
        BACKTICKS.matcher(code).results().mapToInt(run -> run.end() - run.start()).max().orElse(0);
    return "`".repeat(Math.max(minLength, longest + 1));
  }

  /** URLs and email addresses stay as they are, because a marker would break them. */
  private static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    int from = 0;
    for (TextSpans.Span span : TextSpans.in(text.replace('`', ' '))) {
      escaped.append(escapeProse(text.substring(from, span.from())));
      escaped.append(text, span.from(), span.to());
      from = span.to();
    }
    return escaped.append(escapeProse(text.substring(from))).toString();
  }

  private static String escapeProse(String text) {
    return MENTION.matcher(SYNTAX.matcher(text).replaceAll(ESCAPE + "$0")).replaceAll("$0" + PIN);
  }
}
