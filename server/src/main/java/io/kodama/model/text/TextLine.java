package io.kodama.model.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of a message, without its line break.
 *
 * @param depth the number of block quotes around it
 * @param content the text after the quote markers
 * @param to the offset of its end
 */
public record TextLine(int depth, String content, int to, boolean isTableRow) {

  public static final int MAX_DEPTH = 6;

  private static final Pattern DELIMITER_ROW = Pattern.compile("[-|: \t]++");

  public static List<TextLine> split(String text) {
    List<TextLine> lines = new ArrayList<>();
    for (int from = 0; from <= text.length(); ) {
      int to = from;
      while (to < text.length() && text.charAt(to) != '\n' && text.charAt(to) != '\r') {
        to++;
      }
      lines.add(read(text, from, to));
      from = to + (text.startsWith("\r\n", to) ? 2 : 1);
    }
    boolean isRow = false;
    for (int i = 0; i < lines.size(); i++) {
      TextLine line = lines.get(i);
      isRow =
          line.content.contains("|")
              && (isRow || (i + 1 < lines.size() && lines.get(i + 1).isDelimiterRow()));
      if (isRow) {
        lines.set(i, new TextLine(line.depth, line.content, line.to, true));
      }
    }
    return lines;
  }

  private static TextLine read(String text, int from, int to) {
    int depth = 0;
    int start = from;
    for (; depth < MAX_DEPTH; depth++) {
      int at = start;
      while (at < to && isBlank(text.charAt(at))) {
        at++;
      }
      if (at == to || text.charAt(at) != '>' || (at + 1 < to && !isBlank(text.charAt(at + 1)))) {
        break;
      }
      start = Math.min(at + 2, to);
    }
    return new TextLine(depth, text.substring(start, to), to, false);
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  /** Returns whether the line can separate the header of a table from its rows. */
  public boolean isDelimiterRow() {
    return content.contains("|")
        && content.contains("-")
        && DELIMITER_ROW.matcher(content).matches();
  }

  /** Returns the offset of the content. */
  public int start() {
    return to - content.length();
  }
}
