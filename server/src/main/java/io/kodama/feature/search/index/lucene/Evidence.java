package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import java.util.BitSet;
import java.util.List;

/** The terms of a query that a message contains, by itself or together with its context. */
final class Evidence {

  /** The share of the query's weight that a message needs, unless it contains every term. */
  private static final float MIN_COVERAGE = 0.22f;

  /** A long query needs no more than the weight of this many words that occur only once. */
  private static final float MAX_REQUIRED_WORDS = 1.8f;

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

  /** Records the terms of another message, with a share of their weights. */
  void addAll(Evidence other, float share) {
    for (int term = 0; term < weights.length; term++) {
      weights[term] = Math.max(weights[term], other.weights[term] * share);
    }
    strong.or(other.strong);
    rare.or(other.rare);
  }

  float score() {
    float sum = 0;
    for (float weight : weights) {
      sum += weight;
    }
    return sum;
  }

  /** Returns the share of the query's weight that is in this evidence and not in the other. */
  float coverageBeyond(Evidence other) {
    float sum = 0;
    for (int term = strong.nextSetBit(0); term >= 0; term = strong.nextSetBit(term + 1)) {
      sum += other.strong.get(term) ? 0 : weights[term];
    }
    return sum / fullScore();
  }

  /** Returns whether every word of the query occurs in some form. */
  boolean isComplete() {
    for (int term = 0; term < weights.length; term++) {
      if (!strong.get(term) && terms.get(term).term().kind() != Kind.CHARACTER) {
        return false;
      }
    }
    return !strong.isEmpty();
  }

  /** Common words alone make no match, and neither does a small part of a long query. */
  boolean isSufficient() {
    float required =
        Math.min(MIN_COVERAGE * fullScore(), MAX_REQUIRED_WORDS * terms.getFirst().maxWeight());
    return isComplete() || (isSpecific() && score() >= required);
  }

  /**
   * A function word can be rare in a history. If the subject of a sentence occurs nowhere, a match
   * therefore needs a long rare word or two short ones, apart from the question word.
   */
  private boolean isSpecific() {
    if (terms.stream().skip(1).noneMatch(TermMatches::isAbsentSubject)) {
      return !rare.isEmpty();
    }
    boolean startsWithQuestionWord = terms.getFirst().canBeQuestionWord();
    List<TermMatches> found =
        rare.stream()
            .filter(term -> term > 0 || !startsWithQuestionWord)
            .mapToObj(terms::get)
            .toList();
    return found.size() > 1 || found.stream().anyMatch(term -> !term.isShortWordOfSentence());
  }

  private float fullScore() {
    float sum = 0;
    for (TermMatches term : terms) {
      sum += term.fullWeight();
    }
    return sum;
  }
}
