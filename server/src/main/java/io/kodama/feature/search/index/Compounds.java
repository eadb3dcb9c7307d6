package io.kodama.feature.search.index;

import io.kodama.feature.search.index.TextSegmenter.Segment;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules for matches inside compound words, such as "schlauch" in "Gartenschlauch". Messages
 * have no known language, so there is no dictionary: every long word of Latin letters counts. It is
 * indexed by its 4-grams, which bounds the number of distinct terms and adds less than one token
 * per letter. All texts are folded.
 */
public final class Compounds {

  /** The letters at the start of a compound in which no later part starts. */
  static final int HEAD_LENGTH = 3;

  private static final int GRAM_LENGTH = 4;
  private static final int MIN_LENGTH = 8;
  private static final int MAX_LENGTH = 64;

  private Compounds() {}

  /** Identifiers are excluded, because their parts are known. */
  static boolean isCompound(Segment segment) {
    return segment.parts().isEmpty() && isLatinWord(segment.text(), MIN_LENGTH);
  }

  static boolean canBePart(String word) {
    return isLatinWord(word, GRAM_LENGTH);
  }

  /** Returns the terms to index for a segment. Empty unless it is a compound. */
  public static List<String> indexTerms(Segment segment) {
    return isCompound(segment) ? grams(segment.text(), HEAD_LENGTH) : List.of();
  }

  /** Returns the terms of every compound that contains a word. Empty if it cannot be a part. */
  public static List<String> queryTerms(String word) {
    return canBePart(word) ? grams(word, 0) : List.of();
  }

  private static List<String> grams(String word, int from) {
    List<String> grams = new ArrayList<>();
    for (int i = from; i + GRAM_LENGTH <= word.length(); i++) {
      grams.add(word.substring(i, i + GRAM_LENGTH));
    }
    return grams;
  }

  private static boolean isLatinWord(String word, int minLength) {
    return word.length() >= minLength
        && word.length() <= MAX_LENGTH
        && word.chars().allMatch(c -> c >= 'a' && c <= 'z');
  }
}
