package io.kodama.core.rules;

import io.kodama.model.FoldedText;
import io.kodama.model.text.SearchCharacters;

/**
 * Prepares words and texts for matching by substring. Both are folded as in search, and get a
 * marker at each end of every word in a script that uses spaces. A substring match is then a
 * whole-word match in those scripts.
 */
public final class WordPatterns {

  /** Folding removes control characters, so no text contains this one. */
  private static final char BOUNDARY = '\0';

  private WordPatterns() {}

  /** Returns whether a word has visible characters and no control characters. */
  public static boolean isValid(String word, int maxCodePoints) {
    return word.codePointCount(0, word.length()) <= maxCodePoints
        && !of(word).isEmpty()
        && word.codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  public static String of(String text) {
    String folded = FoldedText.of(text).text().strip();
    StringBuilder marked = new StringBuilder(folded.length() * 2);
    boolean inWord = false;
    for (int c : folded.codePoints().toArray()) {
      if (SearchCharacters.isWordCharacter(c) != inWord) {
        marked.append(BOUNDARY);
        inWord = !inWord;
      }
      marked.appendCodePoint(c);
    }
    return (inWord ? marked.append(BOUNDARY) : marked).toString();
  }
}
