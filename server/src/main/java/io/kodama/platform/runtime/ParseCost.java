package io.kodama.platform.runtime;

import java.util.stream.IntStream;

/**
 * Estimates the heap that a document needs once it is parsed, without parsing it. Size is a poor
 * measure: the three bytes of an empty object in a JSON array become about 80.
 *
 * <p>The estimate counts delimiters and ignores syntax. It therefore also holds for malformed JSON,
 * JSON in a string or a form field, CSV and lines of text. Callers add the cost of the text itself.
 */
public final class ParseCost {

  private static final int[] ASCII_COSTS =
      IntStream.range(0, 128).map(ParseCost::ofAscii).toArray();

  private ParseCost() {}

  /** Returns the bytes of the objects that a parser may create for this character or byte. */
  public static int of(int character) {
    return character >= 0 && character < ASCII_COSTS.length ? ASCII_COSTS[character] : 0;
  }

  private static int ofAscii(int character) {
    return switch (character) {
      case '{' -> 128;
      case '[' -> 96;
      case ':' -> 48;
      case '"', '\'', '\n', '\r' -> 32;
      case ',', ';', '\t', '%', '\\' -> 24;
      default -> 0;
    };
  }
}
