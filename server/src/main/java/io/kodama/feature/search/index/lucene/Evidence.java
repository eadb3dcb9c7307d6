package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/** The terms of a query that a message contains, by itself or together with its context. */
final class Evidence {

  /** The share of the query's weight that a message needs, unless it contains every term. */
  private static final float MIN_COVERAGE = 0.22f;

  /** A long query needs no more than the weight of this many words that occur only once. */
  private static final float MAX_REQUIRED_WORDS = 1.8f;

  /** This many terms in one message are no coincidence, even if each is common. */
  private static final int MIN_KNOWN_WORDS = 3;

  private final List<TermMatches> terms;
  private final float[] weights;
  private final BitSet strong = new BitSet();
  private final BitSet rare = new BitSet();

  private Evidence(List<TermMatches> terms) {
    this.terms = terms;
    this.weights = new float[terms.size()];
  }

  /** Returns the terms in a message's own text. */
  static Evidence of(List<TermMatches> terms, int doc) {
    Evidence evidence = new Evidence(terms);
    for (int term = 0; term < terms.size(); term++) {
      Tier tier = terms.get(term).tierOf(doc, Tier::inMessages);
      if (tier != null) {
        evidence.add(term, tier, 1);
      }
    }
    return evidence;
  }

  /** Records a match of a term, with a share of its weight. */
  void add(int term, Tier tier, float share) {
    weights[term] = Math.max(weights[term], tier.weight() * share);
    strong.set(term, strong.get(term) || tier.isStrong());
    rare.set(term, rare.get(term) || tier.isRare());
  }

  /** Returns this evidence with a share of the weights of another message. */
  Evidence with(Evidence other, float share) {
    Evidence both = new Evidence(terms);
    for (int term = 0; term < weights.length; term++) {
      both.weights[term] = weights[term];
      both.strong.set(term, strong.get(term));
      both.rare.set(term, rare.get(term));
      if (!isName(term)) {
        both.weights[term] = Math.max(weights[term], other.weights[term] * share);
        both.strong.set(term, strong.get(term) || other.strong.get(term));
        both.rare.set(term, rare.get(term) || other.rare.get(term));
      }
    }
    return both;
  }

  /** Returns the weight of the terms that are not names. */
  float subjectScore() {
    return sum(term -> isName(term) ? 0 : weights[term]);
  }

  float nameScore() {
    return sum(term -> isName(term) ? weights[term] : 0);
  }

  float fullNameScore() {
    return sum(term -> isName(term) ? terms.get(term).fullWeight() : 0);
  }

  /** Returns the share of the subject's weight that is in this evidence and not in the other. */
  float coverageBeyond(Evidence other) {
    return sum(
            term ->
                !isName(term) && strong.get(term) && !other.strong.get(term) ? weights[term] : 0)
        / fullSubjectScore();
  }

  boolean hasRareSubject() {
    return rare.stream().anyMatch(term -> !isName(term));
  }

  /**
   * Returns whether every word of the query occurs in some form.
   *
   * @param isByNamedAuthor whether the names need not occur
   */
  boolean isComplete(boolean isByNamedAuthor) {
    for (int term = 0; term < weights.length; term++) {
      if (!strong.get(term)
          && terms.get(term).term().kind() != Kind.CHARACTER
          && !(isByNamedAuthor && isName(term))) {
        return false;
      }
    }
    return !strong.isEmpty();
  }

  /**
   * Common words alone make no match, and neither does a small part of a long query. A question
   * about a person rarely shares more than one word with its answer, so that is enough.
   */
  boolean isSufficient(boolean isByNamedAuthor) {
    if (isComplete(isByNamedAuthor) || lacksOnlyUnknownWords()) {
      return true;
    }
    if (isName(terms.size() - 1) && (isSpecific(false) || hasContentWord())) {
      return true;
    }
    float required =
        Math.min(
            MIN_COVERAGE * fullSubjectScore(), MAX_REQUIRED_WORDS * terms.getFirst().maxWeight());
    return isSpecific(true) && subjectScore() + nameScore() >= required;
  }

  /**
   * A function word can be rare in a history. If the subject of a sentence occurs nowhere, a match
   * therefore needs a long rare word or two short ones, apart from the question word.
   */
  private boolean isSpecific(boolean countsNames) {
    if (!hasAbsentSubject()) {
      return countsNames ? !rare.isEmpty() : hasRareSubject();
    }
    List<TermMatches> found =
        rare.stream()
            .filter(term -> !isQuestionWord(term) && (countsNames || !isName(term)))
            .mapToObj(terms::get)
            .toList();
    return found.size() > 1 || found.stream().anyMatch(term -> !term.isShortWordOfSentence());
  }

  /** A word that occurs nowhere, such as a misspelled name, must not hide a match of all others. */
  private boolean lacksOnlyUnknownWords() {
    int found = 0;
    for (int term = 0; term < weights.length; term++) {
      TermMatches matches = terms.get(term);
      if (!matches.isMinor() && matches.count() > 0) {
        if (!strong.get(term)) {
          return false;
        }
        found++;
      }
    }
    return found >= MIN_KNOWN_WORDS;
  }

  private boolean hasAbsentSubject() {
    return terms.stream().skip(1).anyMatch(TermMatches::isAbsentSubject);
  }

  /** Returns whether a term of the subject is unlikely to be grammar, even if it is common. */
  private boolean hasContentWord() {
    return strong.stream()
        .filter(term -> !isName(term) && !isQuestionWord(term))
        .mapToObj(terms::get)
        .anyMatch(term -> !term.isMinor());
  }

  private boolean isQuestionWord(int term) {
    return term == 0 && terms.getFirst().canBeQuestionWord();
  }

  private float fullSubjectScore() {
    return sum(term -> isName(term) ? 0 : terms.get(term).fullWeight());
  }

  private boolean isName(int term) {
    return terms.get(term).term().isName();
  }

  private float sum(IntToDoubleFunction weightOf) {
    float sum = 0;
    for (int term = 0; term < weights.length; term++) {
      sum += (float) weightOf.applyAsDouble(term);
    }
    return sum;
  }
}
