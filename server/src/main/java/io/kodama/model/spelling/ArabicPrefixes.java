package io.kodama.model.spelling;

import java.util.List;
import java.util.stream.Stream;

/**
 * The article, conjunctions and prepositions that Arabic attaches to the following word. All
 * methods take folded words.
 */
public final class ArabicPrefixes {

  private static final String ARTICLE = "ال";

  private static final List<String> WITH_ARTICLE = withConjunctions(ARTICLE, "بال", "كال", "لل");
  private static final List<String> WITHOUT_ARTICLE = withConjunctions("", "ب", "ك", "ل");

  /** Most roots have three letters. Before a shorter rest, a single letter is rarely a prefix. */
  private static final int ROOT_LENGTH = 3;

  private ArabicPrefixes() {}

  private static List<String> withConjunctions(String... prefixes) {
    return Stream.of(prefixes)
        .flatMap(prefix -> Stream.of(prefix, "و" + prefix, "ف" + prefix))
        .filter(prefix -> !prefix.isEmpty())
        .toList();
  }

  /** Adds the lengths of the possible prefixes of a word to a list. */
  public static void addLengths(String word, List<Integer> lengths) {
    if (isArabic(word)) {
      addLengths(word, WITHOUT_ARTICLE, ROOT_LENGTH, lengths);
      addLengths(word, WITH_ARTICLE, ROOT_LENGTH - 1, lengths);
    }
  }

  private static void addLengths(
      String word, List<String> prefixes, int minRest, List<Integer> lengths) {
    for (String prefix : prefixes) {
      if (word.length() >= prefix.length() + minRest && word.startsWith(prefix)) {
        lengths.add(prefix.length());
      }
    }
  }

  /** Returns the word without its article, or unchanged if it has none. */
  public static String withoutArticle(String word) {
    return word.startsWith(ARTICLE) && word.length() >= ARTICLE.length() + ROOT_LENGTH
        ? word.substring(ARTICLE.length())
        : word;
  }

  /** Returns the word with each prefix that includes the article. Empty for other scripts. */
  public static List<String> definiteForms(String word) {
    String stem = withoutArticle(word);
    return stem.length() >= ROOT_LENGTH && isArabic(stem)
        ? WITH_ARTICLE.stream().map(prefix -> prefix + stem).toList()
        : List.of();
  }

  private static boolean isArabic(String word) {
    return word.charAt(0) >= 'ء' && word.charAt(0) <= 'ي';
  }
}
