package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Pieces.Piece;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the index tokens for text segments. A word is indexed whole and by its prefixes, for
 * search as you type. Scripts without spaces are indexed as unigrams and bigrams. An identifier is
 * also indexed from the start of each of its parts, at the position of the word.
 */
final class Tokens {

  /**
   * Prefixes up to this length are indexed, so they match without a scan of all terms that start
   * with them.
   */
  static final int BEGINNING = 3;

  /** Longer words are truncated to this length. */
  static final int LONGEST = 64;

  /** Precedes a prefix token to distinguish it from a whole word. */
  private static final char BEGINS = '\u0001';

  /** Precedes a run of kanji, which is usually a word. */
  private static final char TOGETHER = '\u0002';

  /**
   * Marks the position of a segment that follows an operator. Without it, every "new york" would be
   * a candidate for the verbatim interpretation of {@code new -york}.
   */
  static final String OPERATOR = "\u0003";

  /** Ends each token of an identifier's part, so that prefix queries still match the token. */
  private static final char PART = '\u0004';

  private static final int MOST_TOGETHER = 8;

  /**
   * A token.
   *
   * @param step the position increment from the previous token: 0 or 1
   */
  record Token(String text, int step) {}

  private Tokens() {}

  static List<Token> of(List<Piece> pieces) {
    List<Token> tokens = new ArrayList<>();
    for (Piece piece : pieces) {
      int first = tokens.size();
      if (piece.isClose()) {
        addClose(tokens, piece.text());
      } else {
        addWord(tokens, piece);
      }
      if (piece.followsOperator()) {
        tokens.add(first + 1, new Token(OPERATOR, 0));
      }
    }
    return tokens;
  }

  private static void addWord(List<Token> tokens, Piece piece) {
    String text = piece.text();
    String word = word(text);
    tokens.add(new Token(word, 1));
    beginnings(word).forEach(beginning -> tokens.add(new Token(beginning, 0)));
    for (int start : piece.parts()) {
      String rest = word(text.substring(start, Math.min(text.length(), start + 2 * LONGEST)));
      tokens.add(new Token(part(rest), 0));
      beginnings(rest).forEach(beginning -> tokens.add(new Token(part(beginning), 0)));
    }
  }

  private static List<String> beginnings(String word) {
    List<String> beginnings = new ArrayList<>(BEGINNING);
    int letters = word.codePointCount(0, word.length());
    for (int i = 1; i <= Math.min(BEGINNING, letters); i++) {
      beginnings.add(beginning(word.substring(0, word.offsetByCodePoints(0, i))));
    }
    return beginnings;
  }

  private static void addClose(List<Token> tokens, String run) {
    for (int i = 0; i < run.length(); ) {
      int next = run.offsetByCodePoints(i, 1);
      tokens.add(new Token(run.substring(i, next), 1));
      if (next < run.length()) {
        tokens.add(new Token(run.substring(i, run.offsetByCodePoints(next, 1)), 0));
      }
      String kanji = kanjiFrom(run, i);
      if (!kanji.isEmpty()) {
        tokens.add(new Token(together(kanji), 0));
      }
      i = next;
    }
  }

  /**
   * Returns the run of kanji that starts at this offset, or an empty string if none starts there.
   */
  private static String kanjiFrom(String run, int start) {
    if (start > 0 && isKanji(run.codePointBefore(start))) {
      return "";
    }
    int end = start;
    while (end < run.length() && end - start <= MOST_TOGETHER && isKanji(run.codePointAt(end))) {
      end = run.offsetByCodePoints(end, 1);
    }
    return run.substring(start, end);
  }

  private static boolean isKanji(int c) {
    return UnicodeScript.of(c) == UnicodeScript.HAN;
  }

  static String together(String kanji) {
    return TOGETHER + kanji;
  }

  static String part(String token) {
    return token + PART;
  }

  static String beginning(String letters) {
    return BEGINS + letters;
  }

  static String word(String text) {
    return text.codePointCount(0, text.length()) <= LONGEST
        ? text
        : text.substring(0, text.offsetByCodePoints(0, LONGEST));
  }
}
