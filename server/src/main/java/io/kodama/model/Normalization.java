package io.kodama.model;

import java.text.Normalizer;

/**
 * Unicode normalization in linear time, for text of any length. {@link Normalizer} sorts each run
 * of combining marks in quadratic time, so 256 KiB of marks keep a core busy for many seconds.
 */
public final class Normalization {

  /** Longer than any run in real text or in a valid password. */
  private static final int MAX_MARKS = 300;

  private Normalization() {}

  /**
   * Returns the same as {@link Normalizer#normalize}, except that a run of more than 300 combining
   * marks is normalized in pieces of 300.
   */
  public static String of(String text, Normalizer.Form form) {
    if (text.length() <= MAX_MARKS) {
      return Normalizer.normalize(text, form);
    }
    StringBuilder normal = new StringBuilder(text.length());
    int from = 0;
    int marks = 0;
    for (int i = 0; i < text.length(); ) {
      int codePoint = text.codePointAt(i);
      marks = isMark(codePoint) ? marks + 1 : 0;
      if (marks > MAX_MARKS) {
        normal.append(Normalizer.normalize(text.substring(from, i), form));
        from = i;
        marks = 1;
      }
      i += Character.charCount(codePoint);
    }
    return normal.append(Normalizer.normalize(text.substring(from), form)).toString();
  }

  /** The half-width kana sound marks are letters that decompose into combining marks. */
  private static boolean isMark(int codePoint) {
    int type = Character.getType(codePoint);
    return type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || codePoint == 0xFF9E
        || codePoint == 0xFF9F;
  }
}
