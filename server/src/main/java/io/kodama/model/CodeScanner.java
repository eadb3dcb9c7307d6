package io.kodama.model;

import io.kodama.model.TextSpans.Kind;
import io.kodama.model.TextSpans.Span;
import io.kodama.model.text.CharClasses;
import io.kodama.model.text.InvisibleMarkers;
import io.kodama.model.text.TextLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the code in one text, like the web app's {@code markdown/code.ts}. A run of backticks is
 * closed by the next run of the same length: one or two backticks within their paragraph, three or
 * more anywhere before the next code block.
 */
final class CodeScanner {

  private static final Pattern OPENING_FENCE =
      Pattern.compile(" {0,3}(`{3,}+)[ \t]*+[\\w+#.-]{0,32}+[ \t]*+");
  private static final Pattern CLOSING_FENCE = Pattern.compile(" {0,3}(`{3,}+)[ \t]*+");

  /** A blank line or a list item. */
  private static final Pattern PARAGRAPH_BREAK =
      Pattern.compile("[ \t]*+(?:\\z|(?:[-*]|\\d{1,9}[.)])[ \t])");

  /** An apostrophe (it`s), a quoted backtick ("`") or a unit (5` 6`). */
  private static final Pattern LITERAL_TICK =
      Pattern.compile(
          "(?<=[%2$s])`[%2$s]|(?<=[%3$s])`[%3$s]|(?<=[\\p{L}\\p{N}])`(?![^%1$s])"
              .formatted(CharClasses.SPACE, "\\p{L}&&[^" + CharClasses.UNSPACED + "]", "\"'“”「」"));

  /** The maximum distance between the eyebrows of a face such as (´・ω・`), in characters. */
  private static final int FACE_WIDTH = 9;

  /** A run of backticks outside of code blocks. */
  private record Run(int from, int length, int paragraph) {}

  private final String text;
  private final Matcher literalTick;
  private final List<Span> spans = new ArrayList<>();

  /** The runs since the last code block. */
  private final List<Run> runs = new ArrayList<>();

  private CodeScanner(String text) {
    this.text = text;
    this.literalTick = LITERAL_TICK.matcher(text).useTransparentBounds(true);
  }

  static List<Span> scan(String text, List<TextLine> lines) {
    return text.indexOf('`') < 0 ? List.of() : new CodeScanner(text).scan(lines);
  }

  private List<Span> scan(List<TextLine> lines) {
    boolean[] opensBlock = blockOpeners(lines);
    Matcher paragraphBreak = PARAGRAPH_BREAK.matcher("");
    int paragraph = 0;
    int index = 0;
    while (index < lines.size()) {
      TextLine line = lines.get(index);
      if (opensBlock[index]) {
        pairRuns();
        index = addBlock(lines, index);
      } else {
        TextLine previous = lines.get(Math.max(0, index - 1));
        if (line.depth() != previous.depth()
            || line.isTableRow()
            || previous.isTableRow()
            || paragraphBreak.reset(line.content()).lookingAt()) {
          paragraph++;
        }
        addRuns(line, paragraph);
      }
      index++;
    }
    pairRuns();
    return spans;
  }

  /** Returns the index of the block's last line. */
  private int addBlock(List<TextLine> lines, int index) {
    TextLine first = lines.get(index);
    int length = fence(OPENING_FENCE, first);
    int last = index + 1;
    while (lines.get(last).depth() != first.depth()
        || fence(CLOSING_FENCE, lines.get(last)) < length) {
      last++;
    }
    int to = text.lastIndexOf('`', lines.get(last).to() - 1) + 1;
    spans.add(new Span(Kind.CODE, text.indexOf('`', first.start()), to));
    return last;
  }

  /** Returns the number of backticks of a fence, or 0 if the line is none. */
  private static int fence(Pattern pattern, TextLine line) {
    if (!line.content().contains("```")) {
      return 0;
    }
    Matcher fence = pattern.matcher(line.content());
    return fence.matches() ? fence.end(1) - fence.start(1) : 0;
  }

  /** Returns for each line whether it is a fence that a later line of the same quote closes. */
  private static boolean[] blockOpeners(List<TextLine> lines) {
    boolean[] found = new boolean[lines.size()];
    // By quote depth: the longest closing fence below the current line.
    int[] longest = new int[TextLine.MAX_DEPTH + 1];
    for (int index = lines.size() - 1; index >= 0; index--) {
      TextLine line = lines.get(index);
      Arrays.fill(longest, line.depth() + 1, longest.length, 0);
      int length = fence(OPENING_FENCE, line);
      found[index] = length > 0 && length <= longest[line.depth()];
      longest[line.depth()] = Math.max(longest[line.depth()], fence(CLOSING_FENCE, line));
    }
    return found;
  }

  private void addRuns(TextLine line, int paragraph) {
    String content = line.content();
    for (int from = content.indexOf('`'); from >= 0; ) {
      int to = from;
      while (to < content.length() && content.charAt(to) == '`') {
        to++;
      }
      runs.add(new Run(line.start() + from, to - from, paragraph));
      from = content.indexOf('`', to);
    }
  }

  private void pairRuns() {
    Run[] closers = new Run[runs.size()];
    Map<Integer, Run> nextByLength = new HashMap<>();
    for (int i = runs.size() - 1; i >= 0; i--) {
      closers[i] = nextByLength.put(runs.get(i).length(), runs.get(i));
    }
    int end = 0;
    for (int i = 0; i < runs.size(); i++) {
      Run run = runs.get(i);
      Run closer = closers[i];
      if (run.from() >= end
          && closer != null
          && (run.length() >= 3 || closer.paragraph() == run.paragraph())
          && !isLiteral(run)) {
        end = closer.from() + closer.length();
        spans.add(new Span(Kind.CODE, run.from(), end));
      }
    }
    runs.clear();
  }

  private boolean isLiteral(Run run) {
    int start = run.from();
    while (start > 0 && text.charAt(start - 1) == '\\') {
      start--;
    }
    int at = run.from();
    return (at - start) % 2 == 1
        || (at > 0 && text.charAt(at - 1) == InvisibleMarkers.ESCAPE)
        || (run.length() == 1
            && (literalTick.region(at, text.length()).lookingAt()
                || isInFace(at, -1)
                || isInFace(at, 1)));
  }

  private boolean isInFace(int tick, int direction) {
    for (int distance = 1; distance <= FACE_WIDTH; distance++) {
      int at = tick + direction * distance;
      char c = at >= 0 && at < text.length() ? text.charAt(at) : ' ';
      if (c == '´' || c == '`' || Character.isWhitespace(c) || Character.isSpaceChar(c)) {
        return c == '´';
      }
    }
    return false;
  }
}
