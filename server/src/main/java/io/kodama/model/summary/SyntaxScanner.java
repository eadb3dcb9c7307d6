package io.kodama.model.summary;

import static io.kodama.model.summary.EmphasisScanner.PLACEHOLDER;

import io.kodama.model.TextSpans;
import io.kodama.model.TextSpans.Span;
import io.kodama.model.text.InvisibleMarkers;
import io.kodama.model.text.TextLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which characters of one text are Markdown syntax, and what each is shown as. Every
 * renderer on the server uses it, so that all agree with the web app. Offsets are in UTF-16 code
 * units.
 */
public final class SyntaxScanner {

  /** Stands for a character that is not shown. No message contains it. */
  public static final char HIDDEN = 0;

  private static final int MAX_URL_PARENTHESES = 32;

  private static final Pattern SAFE_URL = Pattern.compile("(?i)https?://[^\\s)]|mailto:|tel:");
  private static final Pattern OPENING_FENCE =
      Pattern.compile("`{3,}+[ \t]*+[\\w+#.-]{0,32}+[ \t]*+\n");

  private static final Pattern ESCAPED =
      Pattern.compile(InvisibleMarkers.ESCAPE + "[*_~`\\[\\]>\\\\]");

  /** Matches the marker as group 1, and the state of a checkbox as group 2. */
  private static final Pattern LIST_ITEM =
      Pattern.compile("[ \t]*+([-*]|\\d{1,9}[.)])[ \t]++(?:\\[([ xX])](?=[ \t]++\\S)|(?=\\S))");

  private static final Pattern HEADING = Pattern.compile("(#{1,3})[ \t]++(?=\\S)");

  private final String source;
  private final char[] shown;

  /** The source with a placeholder for each character that cannot be syntax. */
  private final char[] outline;

  private final BitSet code = new BitSet();
  private final BitSet codeBlocks = new BitSet();
  private final BitSet listMarkers = new BitSet();
  private final BitSet escapes;
  private final List<InlineElement> elements = new ArrayList<>();
  private final List<BlockLine> blockLines = new ArrayList<>();

  /** The offsets that no link or emphasis can cross. */
  private final BitSet boundaries = new BitSet();

  /**
   * @param source a text without carriage returns
   * @param escapes the offsets of the backslashes that make the next character literal
   */
  SyntaxScanner(String source, BitSet escapes) {
    this.source = source;
    this.escapes = escapes;
    ESCAPED.matcher(source).results().forEach(found -> escapes.set(found.start()));
    this.shown = source.toCharArray();
    this.outline = source.toCharArray();
    TextSpans.in(source).forEach(this::scanSpan);
    escapes.stream().filter(this::isEscape).forEach(this::escape);
    List<TextLine> lines = TextLine.split(source);
    scanQuotes(lines);
    scanLists(lines);
    scanTables(lines);
    boundaries.set(source.length());
    for (int from = 0; from < source.length(); ) {
      int to = boundaries.nextSetBit(from + 1);
      scanLinks(from, to);
      scanEmphasis(from, to);
      from = to;
    }
  }

  /** Scans a text in linear time, without recursion. */
  public static SyntaxScanner of(String markdown) {
    String source = markdown.replace("\r\n", " \n").replace('\r', '\n'); // keeps the offsets
    return new SyntaxScanner(source, EscapeScanner.scan(source));
  }

  /** Returns the inline elements in order, each before those that it contains. */
  public List<InlineElement> elements() {
    return elements.stream().sorted(Comparator.comparingInt(InlineElement::from)).toList();
  }

  public List<BlockLine> lines() {
    return List.copyOf(blockLines);
  }

  /**
   * Returns whether a character is a backslash or an escape marker that makes the next one literal.
   */
  public boolean isEscape(int at) {
    return escapes.get(at) && !code.get(at);
  }

  /** Returns the marker of a line that is a heading in a note. Group 1 has its number signs. */
  public Optional<MatchResult> findHeadingMarker(BlockLine line) {
    Matcher marker = HEADING.matcher(source).region(line.start(), line.to());
    return line.kind() == BlockLine.Kind.TEXT && line.depth() == 0 && marker.lookingAt()
        ? Optional.of(marker)
        : Optional.empty();
  }

  /** Treats the text as a note. */
  SyntaxScanner hideHeadingMarkers() {
    blockLines.forEach(
        line -> findHeadingMarker(line).ifPresent(marker -> hide(marker.start(), marker.end())));
    return this;
  }

  public boolean isCellSeparator(int at) {
    return source.charAt(at) == '|' && shown[at] == ' ';
  }

  /** Returns the character as plain text shows it, or {@link #HIDDEN}. */
  public char shownAt(int at) {
    return shown[at];
  }

  public boolean isSyntax(int at) {
    return shown[at] != source.charAt(at) || listMarkers.get(at);
  }

  private void scanSpan(Span span) {
    if (span.kind() == TextSpans.Kind.CODE) {
      scanCode(span.from(), span.to());
    } else if (isSafeUrl(span.from())) {
      mask(span.from(), span.to());
      addElement(
          new InlineElement(
              InlineElement.Kind.LINK, span.from(), span.from(), span.to(), span.to()));
    }
  }

  private void scanCode(int from, int to) {
    code.set(from, to);
    mask(from, to);
    int start = from;
    int end = to;
    while (source.charAt(start) == '`') {
      start++;
    }
    while (source.charAt(end - 1) == '`') {
      end--;
    }
    Matcher fence = OPENING_FENCE.matcher(source).region(from, to);
    String content = source.substring(start, end).replace('\n', ' ');
    if (fence.lookingAt() && startsLine(from) && startsLine(end)) {
      codeBlocks.set(fence.end(), end);
      boundaries.set(from);
      boundaries.set(to);
      hide(from, fence.end());
      hide(end, to);
    } else {
      int padding = content.startsWith(" ") && content.endsWith(" ") && !content.isBlank() ? 1 : 0;
      addElement(
          new InlineElement(InlineElement.Kind.CODE, from, start + padding, end - padding, to));
    }
  }

  private boolean startsLine(int at) {
    int start = at;
    while (start > 0 && " \t>".indexOf(source.charAt(start - 1)) >= 0) {
      start--;
    }
    return start == 0 || source.charAt(start - 1) == '\n';
  }

  private void scanQuotes(List<TextLine> lines) {
    int previous = 0;
    int from = 0;
    for (TextLine line : lines) {
      // Code and empty lines continue a quote, but do not start one.
      boolean continues = line.content().isBlank() || (from > 0 && code.get(from - 1));
      int depth = continues ? Math.min(previous, line.depth()) : line.depth();
      if (depth != previous) {
        boundaries.set(from);
      }
      int end = from;
      for (int i = 0; i < depth; i++) {
        end = source.indexOf('>', end) + 1;
      }
      hide(from, end);
      Arrays.fill(outline, from, end, ' ');
      BlockLine.Kind kind = codeBlocks.get(line.to()) ? BlockLine.Kind.CODE : BlockLine.Kind.TEXT;
      blockLines.add(
          new BlockLine(kind, depth, depth == 0 ? from : Math.min(end + 1, line.to()), line.to()));
      previous = depth;
      from = line.to() + 1;
    }
  }

  /**
   * A marker stays as typed. Without a checkbox, an item marker or an adjacent item, it is a dash
   * or a date.
   */
  private void scanLists(List<TextLine> lines) {
    for (int i = 0; i < lines.size(); i++) {
      TextLine line = lines.get(i);
      Matcher item = LIST_ITEM.matcher(source).region(line.start(), line.to());
      if (!item.lookingAt() || code.get(line.start())) {
        continue;
      }
      int content = item.end();
      while (source.startsWith(" ", content)) {
        content++;
      }
      boolean isMarked = source.charAt(content) == InvisibleMarkers.ITEM;
      if (isMarked) {
        hide(content, content + 1);
        outline[content] = ' ';
      }
      if (item.group(2) != null) {
        hide(item.start(1), item.end());
        shown[item.start(1)] = item.group(2).isBlank() ? '☐' : '☑';
      } else if (!isMarked && !isListItem(lines, i - 1) && !isListItem(lines, i + 1)) {
        continue;
      }
      setKind(i, BlockLine.Kind.LIST_ITEM);
      listMarkers.set(item.start(1), item.end(1));
      boundaries.set(item.end());
      if (!source.startsWith("\n  ", line.to())) {
        boundaries.set(line.to());
      }
    }
  }

  private static boolean isListItem(List<TextLine> lines, int index) {
    return index >= 0
        && index < lines.size()
        && LIST_ITEM.matcher(lines.get(index).content()).lookingAt();
  }

  private void scanTables(List<TextLine> lines) {
    int row = 0;
    for (int i = 0; i < lines.size(); i++) {
      TextLine line = lines.get(i);
      row = line.isTableRow() && !code.get(line.to()) ? row + 1 : 0;
      if (row == 2 && line.isDelimiterRow()) {
        setKind(i, BlockLine.Kind.TABLE_DELIMITER);
        hide(line.start(), line.to());
      } else if (row > 0) {
        setKind(i, row == 1 ? BlockLine.Kind.TABLE_HEADER : BlockLine.Kind.TABLE_ROW);
        scanCells(line);
      }
    }
  }

  private void scanCells(TextLine row) {
    boundaries.set(row.start());
    boundaries.set(row.to());
    for (int at = row.start(); at < row.to(); at++) {
      if (outline[at] == '\\' && source.startsWith("|", at + 1)) {
        escape(at);
      } else if (outline[at] == '|') {
        shown[at] = ' ';
        boundaries.set(at);
      }
    }
  }

  private void scanLinks(int from, int to) {
    Deque<Integer> brackets = new ArrayDeque<>();
    for (int at = from; at < to; at++) {
      if (outline[at] == '[') {
        brackets.push(at);
      } else if (outline[at] == ']' && !brackets.isEmpty()) {
        int start = brackets.pop();
        int end = destinationEnd(at + 1, to);
        if (end >= 0 && !source.substring(start + 1, at).isBlank()) {
          scanEmphasis(start + 1, at);
          addElement(new InlineElement(InlineElement.Kind.LINK, start, start + 1, at, end));
          mask(start, end);
          brackets.clear(); // Links do not nest.
        }
      }
    }
  }

  /** Returns the end of a safe URL in parentheses, or -1 if none starts here. */
  private int destinationEnd(int from, int to) {
    if (!source.startsWith("(", from) || !isSafeUrl(from + 1)) {
      return -1;
    }
    int depth = 0;
    for (int at = from; at < to && outline[at] > ' ' && depth <= MAX_URL_PARENTHESES; at++) {
      if (outline[at] == '(') {
        depth++;
      } else if (outline[at] == ')' && --depth == 0) {
        return at + 1;
      }
    }
    return -1;
  }

  private boolean isSafeUrl(int from) {
    return SAFE_URL.matcher(source).region(from, source.length()).lookingAt();
  }

  private void scanEmphasis(int from, int to) {
    EmphasisScanner.scan(new String(outline, from, to - from))
        .forEach(element -> addElement(element.movedBy(from)));
  }

  private void addElement(InlineElement element) {
    elements.add(element);
    hide(element.from(), element.start());
    hide(element.end(), element.to());
  }

  private void setKind(int line, BlockLine.Kind kind) {
    blockLines.set(line, blockLines.get(line).as(kind));
  }

  private void escape(int backslash) {
    hide(backslash, backslash + 1);
    mask(backslash, backslash + 2);
  }

  private void hide(int from, int to) {
    Arrays.fill(shown, from, to, HIDDEN);
  }

  private void mask(int from, int to) {
    Arrays.fill(outline, from, to, PLACEHOLDER);
  }
}
