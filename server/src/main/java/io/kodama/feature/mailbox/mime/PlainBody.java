package io.kodama.feature.mailbox.mime;

import io.kodama.model.VisibleText;
import io.kodama.platform.html.PlainTextLine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts a text/plain body to Markdown. Only its quotes and URLs become markup. */
final class PlainBody {

  private static final int MAX_QUOTE_DEPTH = 4;
  private static final String SIGNATURE_SEPARATOR = "-- ";

  private static final Pattern QUOTE_MARKS = Pattern.compile("(?:[>＞] ?)*+");

  /** RFC 3676, 4.4 and 4.5. A space protects a line that starts with {@code >}. */
  private static final Pattern FLOWED_QUOTE_MARKS = Pattern.compile(">*+ ?");

  /** A comparison or a face, such as {@code >100}. */
  private static final Pattern NOT_A_QUOTE = Pattern.compile("[>＞][\\d=_<＜.]");

  private record Line(int depth, StringBuilder text) {}

  private PlainBody() {}

  /**
   * @param isFlowed whether a trailing space joins a line to the next (RFC 3676)
   * @param deletesSpace whether that space was added by the sender's client
   */
  static String toMarkdown(String text, boolean isFlowed, boolean deletesSpace) {
    List<Line> lines = new ArrayList<>();
    Matcher marks = (isFlowed ? FLOWED_QUOTE_MARKS : QUOTE_MARKS).matcher("");
    boolean continues = false;
    for (String source : text.lines().toList()) {
      int previousDepth = lines.isEmpty() ? 0 : lines.getLast().depth();
      boolean isLiteral = previousDepth == 0 && NOT_A_QUOTE.matcher(source).lookingAt();
      String prefix = !isLiteral && marks.reset(source).lookingAt() ? marks.group() : "";
      int depth = prefix.replace(" ", "").length();
      String content = source.substring(prefix.length());
      boolean isSeparator = content.equals(SIGNATURE_SEPARATOR);
      if (!continues || depth != previousDepth || isSeparator || content.isEmpty()) {
        lines.add(new Line(depth, new StringBuilder()));
      }
      continues = isFlowed && content.endsWith(" ") && !isSeparator;
      int end = content.length() - (continues && deletesSpace ? 1 : 0);
      lines.getLast().text().append(content, 0, end);
    }
    return write(lines);
  }

  /** Writes at most one blank line in a row, and none at either end. */
  private static String write(List<Line> lines) {
    StringBuilder out = new StringBuilder();
    String previousQuote = "";
    boolean followsBlank = false;
    for (Line line : lines) {
      String text = line.text().toString();
      if (VisibleText.isBlank(text)) {
        followsBlank = true;
        continue;
      }
      String quote = "> ".repeat(Math.min(line.depth(), MAX_QUOTE_DEPTH));
      if (!out.isEmpty()) {
        String shared = quote.length() < previousQuote.length() ? quote : previousQuote;
        out.append(followsBlank ? "\n" + shared.strip() + "\n" : "\n");
      }
      out.append(quote).append(PlainTextLine.toMarkdown(text));
      previousQuote = quote;
      followsBlank = false;
    }
    return out.toString();
  }
}
