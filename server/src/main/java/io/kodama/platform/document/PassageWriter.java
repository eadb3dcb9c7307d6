package io.kodama.platform.document;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits text into passages within the limits of {@link DocumentText}, and collapses its gaps. */
final class PassageWriter {

  /** Ends a line that the layout has wrapped, possibly inside a word. */
  static final String WRAP = "\u2028";

  /** Starts or ends a superscript. Separates a footnote mark from its word, but not 1st or m2. */
  static final String SUPERSCRIPT = "\uFFF9";

  private static final char ANNOTATION_START = '\uFFFA';
  private static final char ANNOTATION_END = '\uFFFB';
  private static final char SOFT_HYPHEN = '\u00AD';
  private static final char NO_BREAK_SPACE = '\u00A0';

  /** Includes white space, of which a small file can expand to any amount. */
  private static final int MAX_INPUT_CHARS = 8 << 20;

  private static final int MIN_CHARS = 300;

  /** Where a passage ends, best first: after a line, a sentence, a word or punctuation. */
  private static final Pattern BREAK =
      Pattern.compile(
          "(?s).{300,700}(?<!-)(?=\n)|.{299,699}([。！？]|[.!?؟](?=\\s))|.{300,700}(?= )"
              + "|.+(?=\\s|(?<=[。！？、，；,;:/|)\\]}>]))");

  /** What separates the next character from the previous one. A later constant takes precedence. */
  private enum Gap {
    NONE,
    SUPERSCRIPT,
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
  private Gap gap = Gap.NONE;
  private int last;
  private int page;
  private int inputLeft = MAX_INPUT_CHARS;
  private int passagesLeft = DocumentText.MAX_PASSAGES;
  private int charsLeft = DocumentText.MAX_CHARS;

  /** How deeply the current file is embedded in the document. Its pages count only at 0. */
  int depth;

  PassageWriter(BiConsumer<Integer, String> sink) {
    this.sink = sink;
  }

  /** Marks a reading or another spelling, which moves to a later line to keep phrases intact. */
  static String annotation(String text) {
    return ANNOTATION_START + text + ANNOTATION_END;
  }

  void appendLine(String text) {
    append("\n" + text + "\n");
  }

  /** Continues the current word. Throws at the text limit, which stops the parser. */
  void append(CharSequence text) {
    if (isFull()) {
      throw new IllegalStateException("the text limit is reached");
    }
    text.codePoints().takeWhile(_ -> inputLeft-- > 0 && !isFull()).forEach(this::write);
  }

  private void write(int c) {
    if (c == '\n' || c == '\r' || c == '\f' || c == '\u2029') {
      endLine();
    } else if (c == ANNOTATION_START || c == ANNOTATION_END) {
      isInAnnotation = c == ANNOTATION_START;
    } else if (isInAnnotation) {
      annotations.appendCodePoint(c);
    } else if (c == WRAP.charAt(0)) {
      widen(Gap.WRAP);
    } else if (c == SUPERSCRIPT.charAt(0)) {
      widen(Gap.SUPERSCRIPT);
    } else if ((c == NO_BREAK_SPACE || c == '\u202F')
        && gap == Gap.NONE
        && Character.isDigit(last)) {
      add(NO_BREAK_SPACE); // may separate thousands
    } else if (Character.isISOControl(c) || Character.isSpaceChar(c) || c == '\uFFFD') {
      widen(gap.compareTo(Gap.SPACE) < 0 ? Gap.SPACE : Gap.WIDE);
    } else if (c == SOFT_HYPHEN) {
      last = c; // joins the parts of a wrapped word
    } else if (c != '\u200B' && c != '\uFEFF' && Character.getType(c) != Character.SURROGATE) {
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
    String lines = annotations.toString();
    annotations.setLength(0);
    lines.lines().filter(line -> !isFull() && pageAnnotations.add(line)).forEach(this::appendLine);
  }

  private void widen(Gap wider) {
    if (!annotations.isEmpty() && annotations.charAt(annotations.length() - 1) != '\n') {
      annotations.append('\n');
    }
    gap = wider.compareTo(gap) > 0 ? wider : gap;
  }

  /** Only ends the line if there was text before the first page. */
  void nextPage() {
    endLine();
    if (depth == 0 && (page > 0 || last == 0)) {
      finish();
      pageAnnotations.clear();
      page++;
    }
  }

  /** Sends the remaining text. */
  void finish() {
    writeAnnotations();
    while (!buffer.isEmpty() && passagesLeft > 0) {
      sendPassage();
    }
  }

  boolean isFull() {
    return passagesLeft == 0 || inputLeft < 0;
  }

  private void add(int c) {
    buffer.append(buffer.isEmpty() ? "" : separator(c)).appendCodePoint(c);
    gap = Gap.NONE;
    last = c;
    if (buffer.length() > DocumentText.MAX_PASSAGE_CHARS) {
      sendPassage();
    }
  }

  /** Search joins words at a hyphen and a line feed, and single letters up to a double space. */
  private String separator(int next) {
    return switch (gap) {
      case NONE -> "";
      case SUPERSCRIPT ->
          endsWith(Character.isLowerCase(next) ? "\\pL{3}" : "\\pL{3}|\\d") ? " " : "";
      case SPACE -> " ";
      case WIDE -> endsWith(" \\pL") ? "  " : " ";
      case WRAP -> {
        if (last == '-') {
          yield "\n";
        }
        yield last == SOFT_HYPHEN || (isCjk(last) && isCjk(next)) ? "" : " ";
      }
      case LINE -> "\n";
    };
  }

  private boolean endsWith(String regex) {
    return buffer.substring(Math.max(0, buffer.length() - 3)).matches("(?s).*(" + regex + ")");
  }

  /** Matches Chinese and Japanese characters, including the radicals that some PDFs use instead. */
  private static boolean isCjk(int c) {
    return Character.isIdeographic(c) || (c >= 0x2E80 && c <= 0x30FF);
  }

  private void sendPassage() {
    int limit = Math.min(DocumentText.MAX_PASSAGE_CHARS, charsLeft);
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
