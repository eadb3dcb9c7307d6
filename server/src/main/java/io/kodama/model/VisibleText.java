package io.kodama.model;

/**
 * Checks whether a text has visible content. Used for all user-supplied names and messages. The
 * check is per character, by Unicode properties. Joiners, variation selectors and tags are
 * invisible alone but modify their neighbours, so they are allowed in text that has other content.
 * Thread-safe.
 */
public final class VisibleText {

  /**
   * The Default_Ignorable_Code_Point ranges (DerivedCoreProperties.txt), which Java does not
   * provide, as pairs of first and last code point. They include the Hangul fillers.
   */
  private static final int[] IGNORABLE = {
    0x00AD, 0x00AD, 0x034F, 0x034F, 0x061C, 0x061C, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180B, 0x180F,
    0x200B, 0x200F, 0x202A, 0x202E, 0x2060, 0x206F, 0x3164, 0x3164, 0xFE00, 0xFE0F, 0xFEFF, 0xFEFF,
    0xFFA0, 0xFFA0, 0xFFF0, 0xFFF8, 0x1BCA0, 0x1BCA3, 0x1D173, 0x1D17A, 0xE0000, 0xE0FFF
  };

  /**
   * Characters that are classified as symbols but render as nothing: the blank Braille pattern and
   * the null notehead.
   */
  private static final String EMPTY_SYMBOLS = "\u2800\uD834\uDD59";

  private VisibleText() {}

  /** Returns true if the text is empty or has no visible character. */
  public static boolean isBlank(String text) {
    return text.codePoints().noneMatch(VisibleText::isVisible);
  }

  /**
   * Normalizes a name for storage. Removes surrounding white space and the bidi controls that last
   * until terminated, because an unterminated one would reverse the text after the name wherever it
   * is shown. Bidi marks that affect only their neighbours are kept.
   */
  public static String normalizeName(String text) {
    StringBuilder name = new StringBuilder(text.length());
    text.codePoints().filter(c -> !isBidiScopeControl(c)).forEach(name::appendCodePoint);
    int from = 0;
    int to = name.length();
    while (from < to && isSpace(name.charAt(from))) {
      from++;
    }
    while (to > from && isSpace(name.charAt(to - 1))) {
      to--;
    }
    return name.substring(from, to);
  }

  /** Returns whether a code point is visible on its own. */
  public static boolean isVisible(int c) {
    return !isSpace(c)
        && !Character.isISOControl(c)
        && !isIgnorable(c)
        && EMPTY_SYMBOLS.indexOf(c) < 0;
  }

  static boolean isIgnorable(int c) {
    for (int i = 0; i < IGNORABLE.length; i += 2) {
      if (c < IGNORABLE[i]) {
        return false;
      }
      if (c <= IGNORABLE[i + 1]) {
        return true;
      }
    }
    return false;
  }

  /** The White_Space property, as the union of Java's two definitions. */
  static boolean isSpace(int c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  /** Returns true for bidi embeddings, overrides, isolates and their terminators (UAX 9, 2). */
  private static boolean isBidiScopeControl(int c) {
    return switch (Character.getDirectionality(c)) {
      case Character.DIRECTIONALITY_LEFT_TO_RIGHT_EMBEDDING,
          Character.DIRECTIONALITY_LEFT_TO_RIGHT_OVERRIDE,
          Character.DIRECTIONALITY_RIGHT_TO_LEFT_EMBEDDING,
          Character.DIRECTIONALITY_RIGHT_TO_LEFT_OVERRIDE,
          Character.DIRECTIONALITY_POP_DIRECTIONAL_FORMAT,
          Character.DIRECTIONALITY_LEFT_TO_RIGHT_ISOLATE,
          Character.DIRECTIONALITY_RIGHT_TO_LEFT_ISOLATE,
          Character.DIRECTIONALITY_FIRST_STRONG_ISOLATE,
          Character.DIRECTIONALITY_POP_DIRECTIONAL_ISOLATE ->
          true;
      default -> false;
    };
  }
}
