package io.kodama.model;

/** Text operations that count Unicode code points, so that they never split a surrogate pair. */
public final class CodePoints {

  private CodePoints() {}

  /** Returns the first {@code maxLength} code points, or the whole text if it is not longer. */
  public static String truncate(String text, int maxLength) {
    return text.codePointCount(0, text.length()) <= maxLength
        ? text
        : text.substring(0, text.offsetByCodePoints(0, maxLength));
  }
}
