package io.kodama.feature.search.index;

import io.kodama.model.FoldedText;
import io.kodama.model.text.SearchCharacters;
import java.util.BitSet;

/**
 * The parts of the identifiers in a text. Inside a word, a part starts between a letter and a digit
 * ({@code v|2}, {@code INV|1234}) and at a change of case ({@code Null|Pointer}, {@code
 * HTTP|Server}). Hashes and random keys have no parts: theirs would only cause false hits and
 * enlarge the index. Immutable.
 */
final class WordParts {

  /** A word with more parts than this is a random key if its parts are short. */
  private static final int MAX_SHORT_PARTS = 5;

  /** The average length of a part, in code points, below which parts are short. */
  private static final int SHORT_PART_LENGTH = 3;

  private static final int MIN_HASH_LENGTH = 4;

  /** Offsets in the original text, in code points. */
  private final BitSet starts = new BitSet();

  WordParts(String original) {
    int[] text = original.codePoints().toArray();
    int from = 0;
    for (int i = 0; i <= text.length; i++) {
      if (i == text.length || !SearchCharacters.isWordCharacter(text[i])) {
        split(text, from, i);
        from = i + 1;
      }
    }
  }

  /** Returns whether a part starts at an offset of a folded form of the text. */
  boolean startsAt(FoldedText folded, int offset) {
    if (offset == 0 || starts.isEmpty()) {
      return false;
    }
    int origin = folded.originalRange(offset, offset + 1).from();
    return starts.get(origin) && folded.originalRange(offset - 1, offset).from() != origin;
  }

  private void split(int[] text, int from, int to) {
    int parts = 1;
    for (int i = from + 1; i < to; i++) {
      if (isBoundary(text[i - 1], text[i], i + 1 < to ? text[i + 1] : ' ')) {
        starts.set(i);
        parts++;
      }
    }
    int length = to - from;
    boolean isHash = parts > 2 && length >= MIN_HASH_LENGTH && isHex(text, from, to);
    if (isHash || (parts > MAX_SHORT_PARTS && length < parts * SHORT_PART_LENGTH)) {
      starts.clear(from, to);
    }
  }

  private static boolean isBoundary(int before, int c, int next) {
    if (Character.isDigit(before) != Character.isDigit(c)) {
      return Character.isLetterOrDigit(c);
    }
    return Character.isUpperCase(c)
        && (!Character.isUpperCase(before) || Character.isLowerCase(next));
  }

  private static boolean isHex(int[] text, int from, int to) {
    for (int i = from; i < to; i++) {
      if (Character.digit(text[i], 16) < 0) {
        return false;
      }
    }
    return true;
  }
}
