package io.kodama.platform.document;

import static io.kodama.platform.document.DocumentText.MAX_CHARS;
import static io.kodama.platform.document.DocumentText.MAX_PASSAGES;
import static io.kodama.platform.document.DocumentText.MAX_PASSAGE_CHARS;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits text into passages within the limits of {@link DocumentText}. A run of white space and
 * control characters becomes one space or line feed.
 */
final class PassageWriter {

  /** Ends a line that the layout has wrapped, possibly inside a word. */
  static final String WRAP = "\u2028";

  /** Includes white space, of which a small file can expand to any amount. */
  private static final int MAX_INPUT_CHARS = 16 << 20;

  private static final int MIN_CHARS = 300;

  /** Where a passage ends, best first: after a line, a sentence, a word or punctuation. */
  private static final Pattern BREAK =
      Pattern.compile(
          "(?s).{300,700}(?<!-)(?=\n)"
              + "|.{299,699}([。！？]|[.!?؟](?=\\s))"
              + "|.{300,700}(?= )"
              + "|.+(?=\\s|(?<=[。！？、，；,;:/|)\\]}>]))");

  /** Stops a parser when the text limit is reached. */
  static final class FullException extends RuntimeException {}

  /** What separates the next character from the previous one. A later constant takes precedence. */
  private enum Gap {
    NONE,
    SPACE,
    WIDE,
    WRAP,
    LINE
  }

  private final BiConsumer<Integer, String> sink;
  private final StringBuilder buffer = new StringBuilder();
  private final StringBuilder annotations = new StringBuilder();
  private final Set<String> pageAnnotations = new HashSet<>();
  private boolean isInAnnotation;
  private int inputLeft = MAX_INPUT_CHARS;
  private Gap gap = Gap.NONE;
  private int last;
  private int page;
  private int passagesLeft = MAX_PASSAGES;
  private int charsLeft = MAX_CHARS;

  PassageWriter(BiConsumer<Integer, String> sink) {
    this.sink = sink;
  }

  /** Marks a reading or another spelling, which moves to a later line to keep phrases intact. */
  static String annotation(String text) {
    return '\uFFFA' + text + '\uFFFB';
  }

  void appendLine(@Nullable String text) {
    append(text == null ? "" : "\n" + text + "\n");
  }

  /** Continues the current word. */
  void append(CharSequence text) {
    text.codePoints().filter(c -> Character.getType(c) != Character.SURROGATE).forEach(this::write);
  }

  private void write(int c) {
    if (inputLeft-- < 0 || isFull()) {
      throw new FullException();
    }
    if (c == '\n' || c == '\r' || c == '\f' || c == '\u2029') {
      endLine();
    } else if (c == '\uFFFA' || c == '\uFFFB') {
      isInAnnotation = c == '\uFFFA';
    } else if (isInAnnotation) {
      annotations.appendCodePoint(c);
    } else if (c == '\u2028') {
      widen(Gap.WRAP);
    } else if ((c == '\u00A0' || c == '\u202F') && gap == Gap.NONE && Character.isDigit(last)) {
      add('\u00A0'); // may separate thousands
    } else if (Character.isISOControl(c) || Character.isSpaceChar(c) || c == '\uFFFD') {
      widen(gap == Gap.NONE ? Gap.SPACE : Gap.WIDE);
    } else if (c != '\u00AD' && c != '\u200B' && c != '\uFEFF') { // these are invisible
      add(c);
    }
  }

  private void endLine() {
    isInAnnotation = false;
    widen(Gap.LINE);
    if (annotations.length() > MIN_CHARS) {
      writeAnnotations();
    }
  }

  private void writeAnnotations() {
    List<String> lines = annotations.toString().lines().filter(pageAnnotations::add).toList();
    annotations.setLength(0);
    lines.forEach(this::appendLine);
  }

  private void widen(Gap wider) {
    if (!annotations.isEmpty() && annotations.charAt(annotations.length() - 1) != '\n') {
      annotations.append('\n');
    }
    gap = wider.compareTo(gap) > 0 ? wider : gap;
  }

  /** Does nothing if there was text before the first page. */
  void startPage(int number) {
    endLine();
    if (number > page && (page > 0 || (buffer.isEmpty() && charsLeft == MAX_CHARS))) {
      finish();
      pageAnnotations.clear();
      page = number;
    }
  }

  /** Sends the remaining text. */
  void finish() {
    try {
      writeAnnotations();
    } catch (FullException e) {
      // The text takes priority.
    }
    while (!buffer.isEmpty() && passagesLeft > 0) {
      sendPassage();
    }
  }

  boolean isFull() {
    return passagesLeft == 0 || inputLeft < 0;
  }

  private void add(int c) {
    if (gap != Gap.NONE && !buffer.isEmpty()) {
      closeGap(c);
    }
    gap = Gap.NONE;
    last = c;
    buffer.appendCodePoint(c);
    if (buffer.length() > MAX_PASSAGE_CHARS) {
      sendPassage();
    }
  }

  private void closeGap(int next) {
    if (gap == Gap.LINE || (gap == Gap.WRAP && last == '-')) {
      buffer.append('\n');
    } else if (gap == Gap.WIDE && last >= 'A' && buffer.lastIndexOf(" ") == buffer.length() - 2) {
      buffer.append("  "); // ends a word of spaced letters
    } else if (gap != Gap.WRAP || !isWrittenWithoutSpaces(last) || !isWrittenWithoutSpaces(next)) {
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
    int end = buffer.length();
    if (end > limit) {
      end = Character.isLowSurrogate(buffer.charAt(limit)) ? limit - 1 : limit;
      Matcher best = BREAK.matcher(buffer).region(0, end).useTransparentBounds(true);
      end = best.lookingAt() ? best.end() : end;
    }
    String passage = buffer.substring(0, end).strip();
    buffer.delete(0, end);
    if (!passage.isEmpty()) {
      charsLeft -= passage.length();
      passagesLeft--;
      sink.accept(page, passage);
    }
    if (isLast || charsLeft < MIN_CHARS) {
      passagesLeft = 0;
    }
  }
}
