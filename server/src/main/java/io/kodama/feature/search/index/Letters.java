package io.kodama.feature.search.index;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.Set;

/** How letters stand together: some scripts put blanks between words, others do not. */
final class Letters {

  /** Those in which a word is looked for anywhere in the line. */
  private static final Set<UnicodeScript> WITHOUT_BLANKS =
      EnumSet.of(
          UnicodeScript.HAN,
          UnicodeScript.HIRAGANA,
          UnicodeScript.KATAKANA,
          UnicodeScript.HANGUL,
          UnicodeScript.BOPOMOFO,
          UnicodeScript.THAI,
          UnicodeScript.LAO,
          UnicodeScript.KHMER,
          UnicodeScript.MYANMAR);

  /** Signs that are part of names: C++, C#, 100%. */
  private static final String MEANT = "+#%&";

  private Letters() {}

  /** Whether it is looked for wherever it stands: kanji, kana, emoji and the like. */
  static boolean isClose(int c) {
    if (c < 0x80) {
      return MEANT.indexOf(c) >= 0;
    }
    if (c == 'ー' || WITHOUT_BLANKS.contains(UnicodeScript.of(c))) {
      return Character.isLetterOrDigit(c) || isMark(c) || c == 'ー';
    }
    return switch (Character.getType(c)) {
      case Character.OTHER_SYMBOL, Character.MATH_SYMBOL, Character.CURRENCY_SYMBOL -> true;
      default -> false;
    };
  }

  /** Whether it is part of a word that ends at the next blank or sign. */
  static boolean isOfWord(int c) {
    return (Character.isLetterOrDigit(c) || isMark(c)) && !isClose(c);
  }

  /** Returns whether the character before an offset belongs to a word. */
  static boolean followsWord(String text, int offset) {
    return offset > 0 && isOfWord(text.codePointBefore(offset));
  }

  /** Whether anybody looks for it: blanks, brackets and full stops only part what is meant. */
  static boolean isMeant(int c) {
    // Folding turns ½, ² and Ⅳ into digits and letters.
    int type = Character.getType(c);
    return isClose(c)
        || isOfWord(c)
        || type == Character.OTHER_NUMBER
        || type == Character.LETTER_NUMBER;
  }

  private static boolean isMark(int c) {
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
  }
}
