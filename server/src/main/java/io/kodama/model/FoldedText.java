package io.kodama.model;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Text folded for search, with a mapping from each character back to its position in the original.
 * Immutable and thread-safe.
 */
public final class FoldedText {

  private static final int KATAKANA_TO_HIRAGANA = 0x60;
  private static final char LONG_VOWEL = 'ー';

  private final StringBuilder text;

  /** For each folded character, the range of the original text that produced it. */
  private int[] from;

  private int[] to;

  private FoldedText(int length) {
    text = new StringBuilder(length);
    from = new int[length + 8];
    to = new int[length + 8];
  }

  /**
   * Folds like {@link SearchFolding}. In addition, a dash after kana becomes a long vowel mark,
   * quotation marks and dashes are unified, and a run of white space becomes one space.
   */
  public static FoldedText of(String original) {
    return fold(original, FoldedText::foldFast, SearchFolding::of);
  }

  /**
   * Folds only width, case, Unicode composition and invisible characters. Accents and kana stay
   * distinct.
   */
  public static FoldedText ofExact(String original) {
    return fold(original, FoldedText::foldExactFast, FoldedText::foldExactSlow);
  }

  private static String foldExactSlow(String letter) {
    StringBuilder visible = new StringBuilder();
    letter.codePoints().filter(c -> !SearchFolding.isFiller(c)).forEach(visible::appendCodePoint);
    return Normalization.of(visible.toString(), Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT)
        .strip();
  }

  /**
   * The fast path for a character without combining marks. Returns 0 if the slow path is needed.
   */
  private interface FastFolder {
    char fold(char c);
  }

  private static char foldFast(char c) {
    if (c >= 0x30A1 && c <= 0x30F6) {
      return (char) (c - KATAKANA_TO_HIRAGANA);
    }
    return c >= 0x4E00 && c <= 0x9FFF ? SearchFolding.commonKanjiForm(c) : foldExactFast(c);
  }

  private static char foldExactFast(char c) {
    if (c >= 'A' && c <= 'Z') {
      return (char) (c + 'a' - 'A');
    }
    boolean plain =
        (c > ' ' && c < 0x7F)
            || (c >= 0x3041 && c <= 0x3096)
            || (c >= 0x30A1 && c <= 0x30F6)
            || (c >= 0x4E00 && c <= 0x9FFF)
            || c == '、'
            || c == '。'
            || c == LONG_VOWEL;
    return plain ? c : 0;
  }

  private static FoldedText fold(
      String original, FastFolder fastPath, UnaryOperator<String> slowPath) {
    FoldedText folded = new FoldedText(original.length());
    int position = 0;
    int i = 0;
    while (i < original.length()) {
      int c = original.codePointAt(i);
      int end = i + Character.charCount(c);
      int endPosition = position + 1;
      while (end < original.length() && isCombining(original.codePointAt(end))) {
        end += Character.charCount(original.codePointAt(end));
        endPosition++;
      }
      char quick = endPosition == position + 1 && c < 0x10000 ? fastPath.fold((char) c) : 0;
      if (quick != 0) {
        folded.append(quick, position, endPosition);
      } else if (VisibleText.isSpace(c) || Character.isISOControl(c)) {
        folded.appendSpace(position, endPosition);
      } else {
        folded.append(foldSlow(c, original, i, slowPath, end), position, endPosition);
      }
      i = end;
      position = endPosition;
    }
    return folded;
  }

  private static String foldSlow(
      int c, String original, int at, UnaryOperator<String> slowPath, int end) {
    return switch (c) {
      case '‘', '’', '‛', 'ʼ', '＇' -> "'";
      case '“', '”', '„', '‟', '＂' -> "\"";
      case '‐', '‑', '‒', '–', '—', '―', '−', '－', '─' ->
          at > 0 && isKana(original.codePointBefore(at)) ? String.valueOf(LONG_VOWEL) : "-";
      default -> slowPath.apply(original.substring(at, end));
    };
  }

  private static boolean isKana(int c) {
    UnicodeScript script = UnicodeScript.of(c);
    return script == UnicodeScript.KATAKANA || script == UnicodeScript.HIRAGANA || c == LONG_VOWEL;
  }

  /**
   * Returns true if the code point modifies the preceding letter: accents, sound marks and
   * variation selectors.
   */
  private static boolean isCombining(int c) {
    if (c < 0x300) {
      return false;
    }
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || c == 0xFF9E
        || c == 0xFF9F
        || c == 0x309B
        || c == 0x309C
        || (c >= 0x1160 && c <= 0x11FF); // Hangul jamo
  }

  private void append(String part, int start, int end) {
    for (int i = 0; i < part.length(); i++) {
      append(part.charAt(i), start, end);
    }
  }

  private void append(char c, int start, int end) {
    int at = text.length();
    if (at == from.length) {
      from = Arrays.copyOf(from, at * 2);
      to = Arrays.copyOf(to, at * 2);
    }
    text.append(c);
    from[at] = start;
    to[at] = end;
  }

  private void appendSpace(int start, int end) {
    int last = text.length() - 1;
    if (last >= 0 && text.charAt(last) == ' ') {
      to[last] = end;
    } else {
      append(' ', start, end);
    }
  }

  /** Returns the folded text. */
  public String text() {
    return text.toString();
  }

  /**
   * Returns the range of the original text for a range of the folded text.
   *
   * @param start the start index in {@link #text}
   * @param end the exclusive end index
   */
  public Span originalRange(int start, int end) {
    return new Span(from[start], to[end - 1]);
  }

  /** A range of text in code points. The end is exclusive. */
  public record Span(int from, int to) {}
}
