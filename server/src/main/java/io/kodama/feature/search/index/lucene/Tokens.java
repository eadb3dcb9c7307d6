package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Pieces.Piece;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.List;

/**
 * What stands in the index for a piece of text. A word stands as it is, and by its first letters,
 * as people look for it while they type. Letters without blanks between words stand alone and in
 * pairs. An identifier is also stored from each of its parts on, at the position of the word.
 */
final class Tokens {

  /** By so many first letters a word is found without looking through all that begin so. */
  static final int BEGINNING = 3;

  /** Longer words are found by their beginning. */
  static final int LONGEST = 64;

  /** Goes before the first letters of a word, to tell them from words. */
  private static final char BEGINS = '\u0001';

  /** Goes before kanji that stand together, and are a word more often than not. */
  private static final char TOGETHER = '\u0002';

  /**
   * Marks the position of a piece that follows an operator. Without it, every "new york" would be a
   * candidate for the verbatim reading of {@code new -york}.
   */
  static final String OPERATOR = "\u0003";

  /** Ends each token of an identifier's part, so that prefix queries still match the token. */
  private static final char PART = '\u0004';

  private static final int MOST_TOGETHER = 8;

  /**
   * @param step how many places behind the token before: 0 or 1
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

  /** All kanji from there, when they begin there. */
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
