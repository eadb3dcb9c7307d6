package io.kodama.core.rules;

import io.kodama.model.FoldedText;
import io.kodama.model.spelling.ArabicPrefixes;
import io.kodama.model.text.SearchCharacters;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prepares words and texts for matching by substring. Both are folded as in search, and get a
 * marker at each end of every word in a script that uses spaces. A substring match is then a
 * whole-word match in those scripts.
 */
public final class WordPatterns {

  /** Folding removes control characters, so no text contains this one. */
  private static final char BOUNDARY = '\0';

  /** Marks words that keep their accents. */
  private static final char EXACT_BOUNDARY = '\1';

  /**
   * Finds entries that folding would turn into other common words: those with ñ or a Vietnamese
   * letter (lợn and lớn), and short ones with an accent (thé and the) or a final yeh.
   */
  private static final Pattern NEEDS_ACCENTS =
      Pattern.compile("[ñăđĩũơưạ-ỹ]|^(?=.*[à-ž])\\p{L}{1,3}$|^\\p{L}{2}[\\u0649\\u064A]$");

  private WordPatterns() {}

  /** Returns whether a word has visible characters and no control characters. */
  public static boolean isValid(String word, int maxCodePoints) {
    return word.codePointCount(0, word.length()) <= maxCodePoints
        && !of(word).isEmpty()
        && word.codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  /** Returns the main pattern of an entry. Entries with equal patterns are duplicates. */
  public static String of(String word) {
    return allOf(word).getFirst();
  }

  /** Returns the patterns of an entry. An Arabic word also matches with the article. */
  public static List<String> allOf(String word) {
    String exact = FoldedText.ofExact(word).text().strip();
    if (NEEDS_ACCENTS.matcher(exact).find()) {
      return List.of(mark(exact, EXACT_BOUNDARY));
    }
    String folded = FoldedText.of(word).text().strip();
    return Stream.concat(Stream.of(folded), ArabicPrefixes.definiteForms(folded).stream())
        .map(form -> mark(form, BOUNDARY))
        .toList();
  }

  /** Returns whether an entry matches only with its accents. */
  public static boolean needsAccents(String word) {
    return of(word).indexOf(EXACT_BOUNDARY) >= 0;
  }

  /**
   * Prepares a text in which to look for patterns.
   *
   * @param withAccents whether any entry {@link #needsAccents}, which doubles the work
   */
  public static String ofText(String text, boolean withAccents) {
    String folded = mark(FoldedText.of(text).text(), BOUNDARY);
    return withAccents
        ? folded + '\n' + mark(FoldedText.ofExact(text).text(), EXACT_BOUNDARY)
        : folded;
  }

  private static String mark(String folded, char boundary) {
    StringBuilder marked = new StringBuilder(folded.length() * 2);
    boolean inWord = false;
    for (int c : folded.codePoints().toArray()) {
      if (SearchCharacters.isWordCharacter(c) != inWord) {
        marked.append(boundary);
        inWord = !inWord;
      }
      marked.appendCodePoint(c);
    }
    return (inWord ? marked.append(boundary) : marked).toString();
  }
}
