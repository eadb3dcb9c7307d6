package io.kodama.feature.search.index;

import io.kodama.model.FoldedText;
import io.kodama.model.spelling.ArabicPrefixes;
import io.kodama.model.text.SearchCharacters;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a text into folded segments for indexing, in order: words, and runs of characters in
 * scripts without spaces. Thread-safe.
 */
public final class TextSegmenter {

  private TextSegmenter() {}

  /**
   * A word, or a run of characters in a script without spaces.
   *
   * @param start its offset in the folded text
   * @param isUnsegmented whether it is such a run, which matches at any offset
   * @param followsOperator whether the preceding punctuation would be an exclusion or a filter in a
   *     query, as in {@code rm -rf} or {@code from:ann}
   * @param parts the offsets in {@code text} at which the later parts of an identifier start, or an
   *     Arabic word after its prefixes
   */
  public record Segment(
      String text,
      int start,
      boolean isUnsegmented,
      boolean followsOperator,
      List<Integer> parts) {}

  public static List<Segment> split(String original) {
    return split(FoldedText.of(original), new WordParts(original));
  }

  static List<Segment> split(FoldedText folded, WordParts wordParts) {
    String text = folded.text();
    List<Segment> segments = new ArrayList<>();
    boolean followsOperator = false;
    int end = 0;
    while (end < text.length()) {
      int start = end;
      Kind kind = Kind.of(text.codePointAt(start));
      List<Integer> parts = new ArrayList<>();
      do {
        if (kind == Kind.WORD && end > start && wordParts.startsAt(folded, end)) {
          parts.add(end - start);
        }
        end += Character.charCount(text.codePointAt(end));
      } while (end < text.length() && Kind.of(text.codePointAt(end)) == kind);
      if (kind == Kind.GAP) {
        followsOperator = hasOperator(text, start, end);
      } else {
        String word = text.substring(start, end);
        ArabicPrefixes.addLengths(word, parts);
        segments.add(new Segment(word, start, kind == Kind.CLOSE, followsOperator, parts));
        followsOperator = false;
      }
    }
    return segments;
  }

  private static boolean hasOperator(String text, int start, int end) {
    for (int i = start; i < end && i + 1 < text.length(); i++) {
      boolean isSign =
          text.charAt(i) == ':'
              || (text.charAt(i) == '-' && !SearchCharacters.followsWord(text, i));
      if (isSign && text.charAt(i + 1) != ' ') {
        return true;
      }
    }
    return false;
  }

  private enum Kind {
    GAP,
    WORD,
    CLOSE;

    static Kind of(int c) {
      if (SearchCharacters.isUnsegmented(c)) {
        return CLOSE;
      }
      return SearchCharacters.isWordCharacter(c) ? WORD : GAP;
    }
  }
}
