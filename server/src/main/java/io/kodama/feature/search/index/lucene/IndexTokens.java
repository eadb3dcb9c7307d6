package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.Compounds;
import io.kodama.feature.search.index.TextSegmenter.Segment;
import io.kodama.model.CodePoints;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the index tokens for text segments. A word is indexed whole and by its prefixes, for
 * search as you type. Scripts without spaces are indexed as unigrams and bigrams. An identifier is
 * also indexed from the start of each of its parts, at the position of the word.
 */
final class IndexTokens {

  /**
   * Prefixes up to this length are indexed, so they match without a scan of all terms that start
   * with them.
   */
  static final int MAX_PREFIX_LENGTH = 3;

  /** Longer words are truncated to this length. */
  static final int MAX_WORD_LENGTH = 64;

  /** Precedes a prefix token to distinguish it from a whole word. */
  private static final char PREFIX_MARKER = '\u0001';

  /** Precedes a run of kanji, which is usually a word. */
  private static final char KANJI_RUN_MARKER = '\u0002';

  /**
   * Marks the position of a segment that follows an operator. Without it, every "new york" would be
   * a candidate for the verbatim interpretation of {@code new -york}.
   */
  static final String OPERATOR = "\u0003";

  /** Ends each token of an identifier's part, so that prefix queries still match the token. */
  private static final char PART_MARKER = '\u0004';

  /** Precedes two kanji that have one kana between them, which other writers omit. */
  private static final char KANJI_PAIR_MARKER = '\u0005';

  /** Precedes a gram of a compound in a file, which is at the position of its word. */
  private static final char COMPOUND_MARKER = '\u0006';

  private static final int MAX_KANJI_RUN_LENGTH = 8;

  /**
   * A token.
   *
   * @param positionIncrement the position increment from the previous token
   */
  record Token(String text, int positionIncrement) {}

  private IndexTokens() {}

  static List<Token> of(List<Segment> segments) {
    List<Token> tokens = new ArrayList<>();
    for (Segment segment : segments) {
      int first = tokens.size();
      if (segment.isUnsegmented()) {
        addUnsegmented(tokens, segment.text());
      } else {
        addWord(tokens, segment);
      }
      if (segment.followsOperator()) {
        tokens.add(first + 1, new Token(OPERATOR, 0));
      }
    }
    return tokens;
  }

  /**
   * Returns the tokens of a passage of a file. Only close matches use them, which need no prefixes.
   */
  static List<Token> ofPassage(List<Segment> segments) {
    List<Token> tokens = new ArrayList<>();
    for (Segment segment : segments) {
      for (Token token : of(List.of(segment))) {
        if (token.text().charAt(0) > PART_MARKER) {
          tokens.add(token);
        }
      }
      Compounds.indexTerms(segment).forEach(gram -> tokens.add(new Token(compoundToken(gram), 0)));
    }
    return tokens;
  }

  static List<Token> ofCompounds(List<Segment> segments) {
    List<Token> tokens = new ArrayList<>();
    for (Segment segment : segments) {
      Compounds.indexTerms(segment).forEach(term -> tokens.add(new Token(term, 1)));
    }
    return tokens;
  }

  private static void addWord(List<Token> tokens, Segment segment) {
    String text = segment.text();
    String word = wordToken(text);
    tokens.add(new Token(word, 1));
    prefixTokens(word).forEach(prefix -> tokens.add(new Token(prefix, 0)));
    for (int start : segment.parts()) {
      String rest =
          wordToken(text.substring(start, Math.min(text.length(), start + 2 * MAX_WORD_LENGTH)));
      tokens.add(new Token(partToken(rest), 0));
      prefixTokens(rest).forEach(prefix -> tokens.add(new Token(partToken(prefix), 0)));
    }
  }

  private static List<String> prefixTokens(String word) {
    List<String> prefixes = new ArrayList<>(MAX_PREFIX_LENGTH);
    int letters = word.codePointCount(0, word.length());
    for (int i = 1; i <= Math.min(MAX_PREFIX_LENGTH, letters); i++) {
      prefixes.add(prefixToken(word.substring(0, word.offsetByCodePoints(0, i))));
    }
    return prefixes;
  }

  private static void addUnsegmented(List<Token> tokens, String run) {
    for (int i = 0; i < run.length(); ) {
      int next = run.offsetByCodePoints(i, 1);
      tokens.add(new Token(run.substring(i, next), 1));
      if (next < run.length()) {
        tokens.add(new Token(run.substring(i, run.offsetByCodePoints(next, 1)), 0));
      }
      if (next + 1 < run.length()
          && isHiragana(run.charAt(next))
          && isKanji(run.codePointAt(i))
          && isKanji(run.codePointAt(next + 1))) {
        String pair = run.substring(i, next) + Character.toString(run.codePointAt(next + 1));
        tokens.add(new Token(kanjiPairToken(pair), 0));
      }
      String kanji = kanjiRunAt(run, i);
      if (!kanji.isEmpty()) {
        tokens.add(new Token(kanjiRunToken(kanji), 0));
      }
      i = next;
    }
  }

  /**
   * Returns the run of kanji that starts at this offset, or an empty string if none starts there.
   */
  private static String kanjiRunAt(String run, int start) {
    if (start > 0 && isKanji(run.codePointBefore(start))) {
      return "";
    }
    int end = start;
    while (end < run.length()
        && end - start <= MAX_KANJI_RUN_LENGTH
        && isKanji(run.codePointAt(end))) {
      end = run.offsetByCodePoints(end, 1);
    }
    return run.substring(start, end);
  }

  private static boolean isKanji(int c) {
    return UnicodeScript.of(c) == UnicodeScript.HAN;
  }

  static String kanjiRunToken(String kanji) {
    return KANJI_RUN_MARKER + kanji;
  }

  private static boolean isHiragana(char c) {
    return c >= 'ぁ' && c <= 'ゖ';
  }

  static String kanjiPairToken(String pair) {
    return KANJI_PAIR_MARKER + pair;
  }

  static String compoundToken(String gram) {
    return COMPOUND_MARKER + gram;
  }

  /** Returns whether a token is a whole word. */
  static boolean isWord(String token) {
    return token.chars().noneMatch(Character::isISOControl);
  }

  /** Returns the text of a word's or a part's token. */
  static String wordOf(String token) {
    int last = token.length() - 1;
    return token.charAt(last) == PART_MARKER ? token.substring(0, last) : token;
  }

  static String partToken(String token) {
    return token + PART_MARKER;
  }

  static String prefixToken(String letters) {
    return PREFIX_MARKER + letters;
  }

  static String wordToken(String text) {
    return CodePoints.truncate(text, MAX_WORD_LENGTH);
  }
}
