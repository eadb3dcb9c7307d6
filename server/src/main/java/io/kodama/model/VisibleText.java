package io.kodama.model;

/**
 * Whether there is anything to be seen in a text: the one test for everything that people name or
 * say. Decided character by character by Unicode's properties. Joiners, variation selectors and
 * tags show nothing by themselves and change what stands beside them, so they are welcome in a text
 * that has something else. Any thread.
 */
public final class VisibleText {

  /**
   * Default_Ignorable_Code_Point (DerivedCoreProperties.txt), of which Java knows nothing: pairs of
   * first and last. Hangul fillers are in it.
   */
  private static final int[] IGNORABLE = {
    0x00AD, 0x00AD, 0x034F, 0x034F, 0x061C, 0x061C, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180B, 0x180F,
    0x200B, 0x200F, 0x202A, 0x202E, 0x2060, 0x206F, 0x3164, 0x3164, 0xFE00, 0xFE0F, 0xFEFF, 0xFEFF,
    0xFFA0, 0xFFA0, 0xFFF0, 0xFFF8, 0x1BCA0, 0x1BCA3, 0x1D173, 0x1D17A, 0xE0000, 0xE0FFF
  };

  /**
   * Symbols by their properties, drawn as nothing: Braille without a dot, a note without a head.
   */
  private static final String EMPTY_SYMBOLS = "\u2800\uD834\uDD59";

  private VisibleText() {}

  /** Whether nothing is to be seen; true for an empty text. */
  public static boolean isBlank(String text) {
    return text.codePoints().noneMatch(VisibleText::isVisible);
  }

  /**
   * A name as it is kept: without white space around it, and without the marks that turn the
   * direction of writing until another mark ends it. Such a mark left open would turn round what
   * stands after the name, wherever it is shown. Marks that concern only their neighbours stay.
   */
  public static String name(String text) {
    StringBuilder name = new StringBuilder(text.length());
    text.codePoints().filter(c -> !turnsWhatFollows(c)).forEach(name::appendCodePoint);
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

  private static boolean isVisible(int c) {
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

  /** White_Space: Java's two notions of it together. */
  static boolean isSpace(int c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  /** Embeddings, overrides and isolates, and what ends them (UAX 9, 2). */
  private static boolean turnsWhatFollows(int c) {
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
