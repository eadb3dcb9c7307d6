package io.kodama.feature.search.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which words resemble a word of a query. There is no stemmer, because messages have no
 * known language: two words are forms of each other if only their endings differ. All words are
 * folded.
 */
public final class WordForms {

  private static final int SHORT_STEM = 3;
  private static final int STEM = 4;
  private static final int MAX_ENDING = 3;
  private static final int MAX_SHORT_WORD = SHORT_STEM + MAX_ENDING;
  private static final int MAX_WORD = 40;

  private static final int MIN_TYPO_LENGTH = 4;
  private static final int MIN_FIRST_LETTER_TYPO_LENGTH = 6;
  private static final int MIN_DISTANT_TYPO_LENGTH = 8;

  private static final Pattern LATIN_CONSONANTS = Pattern.compile("[a-z&&[^aeiouy]]{2,}");

  /** These endings are too long for the general rule after a short stem, as in "playing". */
  private static final Pattern ENGLISH_INFLECTION =
      Pattern.compile("(?<=...)(ing|ie[sd]|e[sd]?|s|(?<![aeiou])y)$");

  private WordForms() {}

  /** Numbers and codes match only as typed. */
  public static boolean canVary(String word) {
    return word.length() >= SHORT_STEM
        && word.length() <= MAX_WORD
        && word.chars().noneMatch(c -> Character.isDigit(c) || Character.isSurrogate((char) c));
  }

  /** Returns the beginning that all forms of a word share. */
  public static String stemOf(String word) {
    return word.substring(0, Math.max(SHORT_STEM, word.length() - MAX_ENDING));
  }

  /** Compares a word with one that starts with its {@linkplain #stemOf stem}. */
  public static @Nullable Similarity compare(String word, String other) {
    int shared = Arrays.mismatch(word.toCharArray(), other.toCharArray());
    if (shared < 0) {
      return Similarity.SAME;
    }
    if (shared >= SHORT_STEM && withoutInflection(word).equals(withoutInflection(other))) {
      return Similarity.WORD_FORM;
    }
    int ending = word.length() - shared;
    int otherEnding = other.length() - shared;
    if (shared >= STEM && ending == 0) {
      return otherEnding <= MAX_ENDING ? Similarity.WORD_FORM : Similarity.RELATED;
    }
    if (otherEnding > MAX_ENDING + 1) {
      return null;
    }
    if (shared <= STEM && !canBeEnding(word.substring(shared))) {
      return Similarity.WEAK;
    }
    if (shared < STEM) {
      boolean isShortForm = ending * otherEnding == 0 && ending + otherEnding < MAX_ENDING;
      return isShortForm
          ? Similarity.RELATED
          : word.length() <= MAX_SHORT_WORD ? Similarity.WEAK : null;
    }
    if (shared == STEM && ending == MAX_ENDING) {
      return otherEnding == 0 ? Similarity.RELATED : Similarity.WEAK;
    }
    return ending + otherEnding < shared ? Similarity.WORD_FORM : Similarity.RELATED;
  }

  private static String withoutInflection(String word) {
    return ENGLISH_INFLECTION.matcher(word).replaceFirst("");
  }

  /** Random letters often start like a word, but several consonants are rarely an ending. */
  private static boolean canBeEnding(String letters) {
    return !LATIN_CONSONANTS.matcher(letters).matches();
  }

  /** Returns the words that a compound could start or end with. */
  public static Map<String, Similarity> partsOf(String word) {
    Map<String, Similarity> parts = new HashMap<>();
    for (int length = STEM; length <= word.length() - SHORT_STEM; length++) {
      Similarity similarity = length > STEM ? Similarity.RELATED : Similarity.WEAK;
      parts.put(word.substring(0, length), similarity);
      parts.put(word.substring(word.length() - length), similarity);
    }
    return parts;
  }

  /** Returns the ways to write a word as two, such as "wi fi". Only the first can be one letter. */
  public static List<String> splitsOf(String word) {
    List<String> splits = new ArrayList<>();
    for (int at = 1; word.length() >= STEM && at < word.length() - 1; at++) {
      splits.add(word.substring(0, at) + " " + word.substring(at));
    }
    return splits;
  }

  /** Returns how many edits a typo of a word can have, apart from its first letter. */
  public static int maxEdits(String word) {
    return word.length() >= MIN_DISTANT_TYPO_LENGTH ? 2 : word.length() >= MIN_TYPO_LENGTH ? 1 : 0;
  }

  public static boolean canMistypeFirstLetter(String word) {
    return word.length() >= MIN_FIRST_LETTER_TYPO_LENGTH;
  }

  /**
   * Checks a word that is one edit from another. Most strings of four letters are one edit from
   * some word, so their letters must stay the same, apart from a missing one.
   */
  public static boolean isLikelyTypo(String word, String other) {
    return Math.max(word.length(), other.length()) > MIN_TYPO_LENGTH
        || lettersOf(word).equals(lettersOf(other));
  }

  private static List<Integer> lettersOf(String word) {
    return word.chars().distinct().sorted().boxed().toList();
  }
}
