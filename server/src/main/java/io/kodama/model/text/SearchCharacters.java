package io.kodama.model.text;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.Set;

/**
 * Classifies characters for tokenization. Some scripts separate words with spaces and others do
 * not.
 */
public final class SearchCharacters {

  /** Scripts in which a search term matches at any offset. */
  private static final Set<UnicodeScript> UNSEGMENTED_SCRIPTS =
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

  /** Punctuation that is part of terms such as C++, C# and 100%. */
  private static final String SEARCHABLE_SYMBOLS = "+#%&";

  private SearchCharacters() {}

  /** Returns whether the character matches at any offset, as kanji, kana and emoji do. */
  public static boolean isUnsegmented(int c) {
    if (c < 0x80) {
      return SEARCHABLE_SYMBOLS.indexOf(c) >= 0;
    }
    if (c == 'ー' || UNSEGMENTED_SCRIPTS.contains(UnicodeScript.of(c))) {
      return Character.isLetterOrDigit(c) || isMark(c) || c == 'ー';
    }
    return switch (Character.getType(c)) {
      case Character.OTHER_SYMBOL, Character.MATH_SYMBOL, Character.CURRENCY_SYMBOL -> true;
      default -> false;
    };
  }

  /**
   * Returns whether the character belongs to a word that ends at the next space or punctuation
   * mark.
   */
  public static boolean isWordCharacter(int c) {
    return (Character.isLetterOrDigit(c) || isMark(c)) && !isUnsegmented(c);
  }

  /** Returns whether the character before an offset belongs to a word. */
  public static boolean followsWord(String text, int offset) {
    return offset > 0 && isWordCharacter(text.codePointBefore(offset));
  }

  /**
   * Returns whether the character is searchable. Spaces, brackets and periods are only separators.
   */
  public static boolean isSearchable(int c) {
    // Folding turns ½, ² and Ⅳ into digits and letters.
    int type = Character.getType(c);
    return isUnsegmented(c)
        || isWordCharacter(c)
        || type == Character.OTHER_NUMBER
        || type == Character.LETTER_NUMBER;
  }

  private static boolean isMark(int c) {
    int type = Character.getType(c);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
  }
}
