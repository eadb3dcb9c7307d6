package io.kodama.feature.search.index;

import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.FoldedText;
import io.kodama.model.FoldedText.Span;
import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A second spelling of a text, without the separators inside its numbers, dates, spaced titles and
 * wrapped words. Texts and queries are joined by the same rules, so either can have the separators.
 * Immutable.
 */
public final class JoinedText {

  /** Chinese, Japanese and Korean letters. Ranges are faster than script properties. */
  private static final String CJK =
      "[々\\u2E80-\\u2FDF\\u3041-\\u30FA\\u30FC\\u3400-\\u9FFF\\uAC00-\\uD7A3\\uF900-\\uFAFF\\uFF66-\\uFF9D"
          + "\\x{20000}-\\x{3FFFF}]";

  private static final String HYPHENS = "-‐‑－";
  private static final String HYPHEN = "[" + HYPHENS + "]";
  private static final String LETTER_OR_DIGIT = "[\\p{L}\\p{N}&&[^" + CJK + "]]";
  private static final String IN_WORD = "[" + LETTER_OR_DIGIT + "\\p{M}'’]";

  /** {@code 2026-04-17}, {@code 2026年6月30日} or {@code 17.4.2026}. */
  private static final String DATE =
      "\\d{4}(?:[-/.／－．]\\d\\d?[-/.／－．]\\d\\d?(?!\\d)|[年년] ?\\d\\d?[月월] ?\\d\\d?[日일])"
          + "|\\d\\d?[-/.]\\d\\d?[-/.]\\d{4}(?!\\d)";

  /** {@code 1,234,567}, {@code 1.234.567}, {@code 1'234}, {@code 1 234} or {@code 12,34,567}. */
  private static final String THOUSANDS =
      "(?<!\\d[.,])[\\d&&[^0]]\\d{0,2}(?:,\\d\\d(?=,\\d\\d))*+"
          + "(?<mark>[,.'’，٬\\p{Zs}])\\d{3}(?!\\d)(?:\\k<mark>\\d{3}(?!\\d))*+";

  /** {@code INV-004711}, or a phone number. */
  private static final String CODE =
      "(?:[A-Za-z]{2,10}%1$s\\n?\\d{3,}+|(?=[\\d\\n%1$s]{8})\\d++%1$s\\n?\\d++)(?:%1$s\\n?\\d++)*+"
          .formatted(HYPHEN);

  /** Two spaces end a word of spaced letters. */
  private static final String SPACED_LETTERS =
      "(?<!%1$s)%2$s(?:\\p{Zs}%2$s(?!%1$s)){2,}+".formatted(IN_WORD, LETTER_OR_DIGIT);

  private static final String SPACED_CJK = "(?<!%1$s)%1$s(?:\\s++%1$s(?!%1$s))++".formatted(CJK);
  private static final String WRAP = "(?<=\\p{L})" + HYPHEN + "\\r?\\n(?=\\p{L})";

  private static final Pattern JOINABLE =
      Pattern.compile(
          "%s|(?<![0-9A-Za-z])(?:(?=\\d)(?<!\\d)(?:(?<date>%s)|%s)|%s|(?=.\\s)(?:%s|%s))"
              .formatted(WRAP, DATE, THOUSANDS, CODE, SPACED_CJK, SPACED_LETTERS),
          Pattern.UNICODE_CHARACTER_CLASS);

  private static final Pattern BREAK_AFTER_HYPHEN =
      Pattern.compile("(?<=[\\p{L}\\p{N}]" + HYPHEN + ")\\r?\\n");

  /** Several groups of digits that form one number, date, time or version. */
  static final Pattern NUMBER =
      Pattern.compile(
          "(?<!%s)(?:%s|\\d++(?:[-/.,:'’，．：／－]\\d++)++)(?!%1$s)".formatted(LETTER_OR_DIGIT, DATE),
          Pattern.UNICODE_CHARACTER_CLASS);

  /** How many words or runs beside a joined one can be in the same phrase. */
  private static final int CONTEXT_SEGMENTS = 10;

  private final String text;

  /** For each code point, its offset in the original. */
  private final int[] origins;

  /** The offsets in the original of the code points that were replaced. */
  private final BitSet replaced;

  /** The offsets in the original of the characters that end a date, such as 日. */
  private final BitSet dayMarks;

  private JoinedText(Builder joined) {
    joined.copyUpTo(joined.original.length());
    this.text = joined.text.toString();
    this.origins = joined.origins.build().toArray();
    this.replaced = joined.replaced;
    this.dayMarks = joined.dayMarks;
  }

  /** Returns null if the text has nothing to join. */
  static @Nullable JoinedText of(String original) {
    Matcher match = null;
    Builder joined = null;
    for (int at = 0; at < original.length(); at++) {
      if (!mayStartAt(original, at)) {
        continue;
      }
      match = match == null ? JOINABLE.matcher(original).useTransparentBounds(true) : match;
      if (match.region(at, original.length()).lookingAt()) {
        joined = joined == null ? new Builder(original) : joined;
        joined.join(match, match.start("date") >= 0);
        at = match.end() - 1;
      }
    }
    return joined == null ? null : new JoinedText(joined);
  }

  /** Rules out most offsets, because trying the pattern at each would slow down indexing. */
  private static boolean mayStartAt(String text, int at) {
    int c = text.codePointAt(at);
    int next = at + Character.charCount(c);
    if (next == text.length() || HYPHENS.indexOf(c) >= 0) {
      return next < text.length() && Character.isWhitespace(text.charAt(next));
    }
    if (at > 0 && isAsciiLetterOrDigit(text.charAt(at - 1))) {
      return false;
    }
    char following = text.charAt(next);
    if (Character.isDigit(c) || following <= ' ' || Character.isSpaceChar(following)) {
      return true;
    }
    while (next < text.length() && isAsciiLetterOrDigit(text.charAt(next))) {
      next++;
    }
    return next < text.length() && HYPHENS.indexOf(text.charAt(next)) >= 0;
  }

  private static boolean isAsciiLetterOrDigit(char c) {
    return c < 0x80 && Character.isLetterOrDigit(c);
  }

  /** Removes only the line breaks that follow a word's hyphen. Returns null if there are none. */
  static @Nullable JoinedText unwrapped(String original) {
    if (original.indexOf('\n') < 0) {
      return null;
    }
    Builder joined = new Builder(original);
    BREAK_AFTER_HYPHEN.matcher(original).results().forEach(match -> joined.join(match, false));
    return joined.replaced.isEmpty() ? null : new JoinedText(joined);
  }

  private static final class Builder {
    final String original;
    final StringBuilder text = new StringBuilder();
    final IntStream.Builder origins = IntStream.builder();
    final BitSet replaced = new BitSet();
    final BitSet dayMarks = new BitSet();
    int at;
    int offset;

    Builder(String original) {
      this.original = original;
    }

    void copyUpTo(int end) {
      while (at < end) {
        append(original.codePointAt(at));
        advance();
      }
    }

    /** Keeps letters and digits. A date keeps only digits, and two for its month and its day. */
    void join(MatchResult match, boolean isDate) {
      copyUpTo(match.start());
      int end = match.end();
      boolean followsDigit = false;
      while (at < end) {
        int c = original.codePointAt(at);
        boolean isDigit = Character.isDigit(c);
        int next = at + Character.charCount(c);
        if (isDate
            && isDigit
            && !followsDigit
            && (next == end || !Character.isDigit(original.codePointAt(next)))) {
          append('0');
        }
        if (isDigit || (!isDate && Character.isLetter(c))) {
          append(c);
        }
        dayMarks.set(offset, isDate && !isDigit && next == end);
        followsDigit = isDigit;
        replaced.set(offset);
        advance();
      }
    }

    private void append(int c) {
      text.appendCodePoint(c);
      origins.add(offset);
    }

    private void advance() {
      at += Character.charCount(original.codePointAt(at));
      offset++;
    }
  }

  /** Returns the joined segments of a text with their neighbors, which are indexed in addition. */
  public static List<Segment> segmentsOf(String original) {
    JoinedText joined = of(original);
    return joined == null ? List.of() : joined.joinedSegments();
  }

  private List<Segment> joinedSegments() {
    FoldedText folded = FoldedText.of(text);
    List<Segment> segments = TextSegmenter.split(folded, new WordParts(text));
    BitSet kept = new BitSet();
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      Span span =
          toOriginal(
              folded.originalRange(segment.start(), segment.start() + segment.text().length()));
      int firstReplaced = replaced.nextSetBit(span.from());
      if (firstReplaced >= 0 && firstReplaced < span.to()) {
        kept.set(
            Math.max(0, i - CONTEXT_SEGMENTS), Math.min(segments.size(), i + CONTEXT_SEGMENTS + 1));
      }
    }
    return kept.stream().mapToObj(segments::get).toList();
  }

  String text() {
    return text;
  }

  /** Converts a range of this text to the range of the original that it stands for. */
  Span toOriginal(Span span) {
    int to = origins[span.to() - 1] + 1;
    return new Span(origins[span.from()], dayMarks.get(to) ? to + 1 : to);
  }
}
