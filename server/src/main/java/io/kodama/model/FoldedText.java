package io.kodama.model;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * A text in the form in which it is looked for, which still knows where each of its characters
 * stood. Immutable; any thread.
 */
public final class FoldedText {

  private static final int KATAKANA_TO_HIRAGANA = 0x60;
  private static final char LONG_VOWEL = 'ー';

  private final StringBuilder text;

  /** For each character, where the first and the last of what it was made of stood. */
  private int[] from;

  private int[] to;

  private FoldedText(int length) {
    text = new StringBuilder(length);
    from = new int[length + 8];
    to = new int[length + 8];
  }

  /**
   * As {@link Folding}, and besides: a dash behind kana is a long vowel, all quotation marks and
   * all dashes are one. A run of white space is one blank.
   */
  public static FoldedText of(String original) {
    return fold(original, FoldedText::simply, Folding::of);
  }

  /** Width, case and the way of composing a letter make no difference; accents and kana do. */
  public static FoldedText literally(String original) {
    return fold(original, FoldedText::exactly, FoldedText::literal);
  }

  private static String literal(String letter) {
    return Normalization.of(letter, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT).strip();
  }

  /** What becomes of a character that stands alone; 0 when that takes a closer look. */
  private interface Quickly {
    char fold(char c);
  }

  private static char simply(char c) {
    if (c >= 0x30A1 && c <= 0x30F6) {
      return (char) (c - KATAKANA_TO_HIRAGANA);
    }
    return c >= 0x4E00 && c <= 0x9FFF ? Folding.newForm(c) : exactly(c);
  }

  private static char exactly(char c) {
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

  private static FoldedText fold(String original, Quickly quickly, UnaryOperator<String> slowly) {
    FoldedText folded = new FoldedText(original.length());
    int place = 0;
    int i = 0;
    while (i < original.length()) {
      int c = original.codePointAt(i);
      int end = i + Character.charCount(c);
      int endPlace = place + 1;
      while (end < original.length() && belongs(original.codePointAt(end))) {
        end += Character.charCount(original.codePointAt(end));
        endPlace++;
      }
      char quick = endPlace == place + 1 && c < 0x10000 ? quickly.fold((char) c) : 0;
      if (quick != 0) {
        folded.append(quick, place, endPlace);
      } else if (VisibleText.isSpace(c) || Character.isISOControl(c)) {
        folded.appendBlank(place, endPlace);
      } else {
        folded.append(sign(c, original, i, slowly, end), place, endPlace);
      }
      i = end;
      place = endPlace;
    }
    return folded;
  }

  private static String sign(
      int c, String original, int at, UnaryOperator<String> slowly, int end) {
    return switch (c) {
      case '‘', '’', '‛', 'ʼ', '＇' -> "'";
      case '“', '”', '„', '‟', '＂' -> "\"";
      case '‐', '‑', '‒', '–', '—', '―', '−', '－', '─' ->
          at > 0 && isKana(original.codePointBefore(at)) ? String.valueOf(LONG_VOWEL) : "-";
      default -> slowly.apply(original.substring(at, end));
    };
  }

  private static boolean isKana(int c) {
    UnicodeScript script = UnicodeScript.of(c);
    return script == UnicodeScript.KATAKANA || script == UnicodeScript.HIRAGANA || c == LONG_VOWEL;
  }

  /** Whether it changes the letter before it: accents, sound marks, selectors of a variant. */
  private static boolean belongs(int c) {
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
        || (c >= 0x1160 && c <= 0x11FF); // parts of a Korean syllable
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

  private void appendBlank(int start, int end) {
    int last = text.length() - 1;
    if (last >= 0 && text.charAt(last) == ' ') {
      to[last] = end;
    } else {
      append(' ', start, end);
    }
  }

  /** The folded text. */
  public String text() {
    return text.toString();
  }

  /**
   * Where a part of it stood.
   *
   * @param start of the part, in characters of {@link #text}
   * @param end behind it
   */
  public Span origin(int start, int end) {
    return new Span(from[start], to[end - 1]);
  }

  /** A part of a text, in characters (code points), from the first to before the last. */
  public record Span(int from, int to) {}
}
