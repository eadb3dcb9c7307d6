package io.kodama.feature.search.index;

import java.util.Set;

/**
 * A part of a query that a close match can contain. All texts are folded, except a quoted one and a
 * number.
 *
 * @param spellings the texts that count as this term, including its own
 * @param importance from 0 to 1. It is low for a term that looks like a function word.
 * @param isName whether it belongs to the name of an author, and not to the query's subject
 */
public record QueryTerm(
    Kind kind, String text, Set<String> spellings, float importance, boolean isName) {

  /** The importance of a word that is known to be a function word. */
  static final float GRAMMAR = 0.05f;

  public boolean isGrammar() {
    return importance == GRAMMAR;
  }

  /** The kinds of term. */
  public enum Kind {
    /** A phrase that every match must contain. */
    QUOTED,
    /** A number, date, time or version with separators. Its groups of digits stay together. */
    NUMBER,
    /** A word in a script with spaces. It also matches its word forms and typos. */
    WORD,
    /** Two adjacent characters of a script without spaces, or one that stands alone. */
    GRAM,
    /** Two kanji that a message may write with or without a kana between them. */
    KANJI_PAIR,
    /** One character of a longer word. It adds to a match, but never makes one. */
    CHARACTER
  }
}
