package io.kodama.platform.document;

import static io.kodama.platform.document.DocumentText.MAX_CHARS;
import static io.kodama.platform.document.DocumentText.MAX_PASSAGES;
import static io.kodama.platform.document.DocumentText.MAX_PASSAGE_CHARS;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * Splits text into passages within the limits of {@link DocumentText}. A run of white space and
 * control characters becomes one space or line feed.
 */
final class PassageWriter {

  /** The usual range of a passage's length. */
  private static final int MIN_CHARS = 300;

  private static final int TARGET_CHARS = 700;

  /** Stops a parser when the text limit is reached. */
  static final class FullException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** What separates the next character from the previous one. A later constant takes precedence. */
  private enum Gap {
    NONE,
    SPACE,
    WRAP,
    LINE
  }

  private final PassageSink sink;
  private final StringBuilder buffer = new StringBuilder();
  private Gap gap = Gap.NONE;
  private char highSurrogate;
  private int page;
  private int passagesLeft = MAX_PASSAGES;
  private int charsLeft = MAX_CHARS;

  PassageWriter(PassageSink sink) {
    this.sink = sink;
  }

  /** Continues the current word. A surrogate pair may span two calls. */
  void append(CharSequence text) {
    for (int i = 0; i < text.length(); i++) {
      append(text.charAt(i));
    }
  }

  void append(char c) {
    char high = highSurrogate;
    highSurrogate = Character.isHighSurrogate(c) ? c : 0;
    if (Character.isSurrogate(c)) {
      if (Character.isSurrogatePair(high, c)) {
        add(Character.toCodePoint(high, c));
      }
    } else if (c == '\n' || c == '\r' || c == '\f' || c == '\u2028' || c == '\u2029') {
      endLine();
    } else if (Character.isISOControl(c) || Character.isSpaceChar(c) || c == '\uFFFD') {
      endWord();
    } else if (c != '\u00AD' && c != '\uFEFF') { // a soft hyphen and a byte order mark
      add(c);
    }
  }

  void endWord() {
    widen(Gap.SPACE);
  }

  void endLine() {
    widen(Gap.LINE);
  }

  /** Ends a line that the layout has wrapped, possibly inside a word. */
  void wrapLine() {
    widen(Gap.WRAP);
  }

  private void widen(Gap wider) {
    if (wider.compareTo(gap) > 0) {
      gap = wider;
    }
  }

  /** Does nothing if there was text before the first page. */
  void startPage(int number) {
    endLine();
    if (number > page && (page > 0 || (buffer.isEmpty() && charsLeft == MAX_CHARS))) {
      finish();
      page = number;
    }
  }

  /** Sends the remaining text. */
  void finish() {
    while (!buffer.isEmpty() && !isFull()) {
      sendPassage();
    }
  }

  private boolean isFull() {
    return passagesLeft == 0;
  }

  private void add(int c) {
    if (isFull()) {
      throw new FullException();
    }
    if (gap != Gap.NONE && !buffer.isEmpty()) {
      closeGap(c);
    }
    gap = Gap.NONE;
    buffer.appendCodePoint(c);
    if (buffer.length() > MAX_PASSAGE_CHARS) {
      sendPassage();
    }
  }

  private void closeGap(int next) {
    int end = buffer.length();
    int last = buffer.codePointBefore(end);
    if (gap != Gap.WRAP) {
      buffer.append(gap == Gap.LINE ? '\n' : ' ');
    } else if (last == '-'
        && end > 1
        && Character.isLowerCase(buffer.charAt(end - 2))
        && Character.isLowerCase(next)) {
      buffer.setLength(end - 1); // hyphenation
    } else if (!isWrittenWithoutSpaces(last) || !isWrittenWithoutSpaces(next)) {
      buffer.append(' ');
    }
  }

  /** Matches Chinese and Japanese characters, including the radicals that some PDFs use instead. */
  private static boolean isWrittenWithoutSpaces(int c) {
    return Character.isIdeographic(c) || (c >= 0x2E80 && c <= 0x30FF);
  }

  private void sendPassage() {
    int limit = Math.min(MAX_PASSAGE_CHARS, charsLeft);
    boolean isLast = buffer.length() > charsLeft;
    int end = buffer.length() <= limit ? buffer.length() : findBreak(limit);
    String passage = buffer.substring(0, end).strip();
    buffer.delete(0, end);
    if (!passage.isEmpty()) {
      charsLeft -= passage.length();
      passagesLeft--;
      sink.add(page, passage);
    }
    if (isLast || charsLeft < MIN_CHARS) {
      passagesLeft = 0;
    }
  }

  /** Returns the length of the next passage. The buffer is longer than the limit. */
  private int findBreak(int limit) {
    IntPredicate line = i -> buffer.charAt(i) == '\n';
    IntPredicate space = line.or(i -> buffer.charAt(i) == ' ');
    IntPredicate sentence = i -> follows(i, "。！？") || (space.test(i) && follows(i, ".!?؟"));
    IntPredicate punctuation = i -> follows(i, "。！？、，；,;:/|)]}>");
    for (IntPredicate kind : List.of(line, sentence, space)) {
      int end = findLast(kind, MIN_CHARS, Math.min(limit, TARGET_CHARS));
      if (end > 0) {
        return end;
      }
    }
    int end = findLast(space.or(punctuation), 1, limit);
    if (end > 0) {
      return end;
    }
    return Character.isLowSurrogate(buffer.charAt(limit)) ? limit - 1 : limit;
  }

  private boolean follows(int index, String characters) {
    return characters.indexOf(buffer.charAt(index - 1)) >= 0;
  }

  private static int findLast(IntPredicate isBreak, int min, int max) {
    for (int i = max; i >= min; i--) {
      if (isBreak.test(i)) {
        return i;
      }
    }
    return 0;
  }
}
