package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.QueryTerm;
import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.Similarity;
import io.kodama.feature.search.index.lucene.TermVariants.Group;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.lucene.util.BitSet;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * The messages that contain one term of a query, and the term's weight. Frequencies are counted
 * only in the searched rooms, and without deleted documents. A ranking therefore reveals nothing
 * about other rooms, and is the same on every server.
 */
final class TermMatches {

  /** A term in a larger share of the messages is too common to make a match. */
  private static final double MAX_RARE_SHARE = 0.05;

  /** The same for a term that looks like a function word. */
  private static final double MAX_RARE_SHARE_IF_MINOR = 0.01;

  /** The same for a word of four letters in a sentence. */
  private static final double MAX_RARE_SHARE_IF_SHORT = 0.02;

  private static final float MINOR_IMPORTANCE = 0.58f;
  private static final float LONG_IMPORTANCE = 0.9f;
  private static final int MAX_QUESTION_WORD_LENGTH = 6;

  /** Keeps the weights of a few messages from depending on chance. */
  private static final int SMOOTHING_MESSAGES = 100;

  /** A word that occurs as typed is rarely a typo. */
  private static final float KNOWN_WORD_TYPO_FACTOR = 0.5f;

  /** Many grams of a sentence span two words, so a message that lacks one lacks little. */
  private static final float SPANNING_GRAM_FACTOR = 0.5f;

  /**
   * The messages whose best match of the term is in a group of variants.
   *
   * @param isStrong whether it counts as an occurrence of the term
   * @param isRare whether it is specific enough to make a match without the other terms
   */
  record Tier(BitSet inMessages, BitSet inFiles, float weight, boolean isStrong, boolean isRare) {}

  private final QueryTerm term;
  private final boolean isInSentence;
  private final DocSets docs;
  private final FixedBitSet searched;
  private final int total;
  private final List<Tier> tiers = new ArrayList<>();
  private final List<Group> variants = new ArrayList<>();
  private int count;
  private float fullWeight;

  /**
   * @param searched the messages of the searched rooms
   * @param total their number
   */
  TermMatches(QueryTerm term, boolean isInSentence, DocSets docs, FixedBitSet searched, int total) {
    this.term = term;
    this.isInSentence = isInSentence;
    this.docs = docs;
    this.searched = searched;
    this.total = total;
    // A gram that occurs nowhere is even more likely to span two words.
    fullWeight = weightAt(0) * gramFactor() * gramFactor();
  }

  private float gramFactor() {
    boolean isGram = term.kind() == Kind.KANJI_PAIR || term.kind() == Kind.GRAM;
    return isGram && term.text().length() > 1 ? SPANNING_GRAM_FACTOR : 1;
  }

  /** Adds the messages that contain these variants and no earlier one. */
  void add(Map<Similarity, Group> groups) throws IOException {
    boolean isKnown = count > 0;
    for (Map.Entry<Similarity, Group> entry : groups.entrySet()) {
      Similarity similarity = entry.getKey();
      Group group = entry.getValue();
      Counted inMessages = newMatches(group, false);
      Counted inFiles = newMatches(group, true);
      int added = inMessages.count() + inFiles.count();
      if (added > 0 || similarity.compareTo(Similarity.WEAK) < 0) {
        variants.add(group);
      }
      if (added == 0) {
        continue;
      }
      // A variant is weighted as if it were as common as all better ones together.
      float weight = weightAt(count + added);
      boolean isTypo = similarity.compareTo(Similarity.TYPO) >= 0;
      boolean isStrong = similarity != Similarity.WEAK;
      if (isStrong && count == 0) {
        fullWeight = weight * gramFactor();
      }
      weight *= similarity.factor() * (isTypo && isKnown ? KNOWN_WORD_TYPO_FACTOR : 1);
      boolean isRare = isStrong && isRare(count + added) && term.kind() != Kind.CHARACTER;
      tiers.add(new Tier(inMessages.docs(), inFiles.docs(), weight, isStrong, isRare));
      count += isStrong ? added : 0;
    }
  }

  private record Counted(BitSet docs, int count) {}

  private Counted newMatches(Group group, boolean isFile) throws IOException {
    FixedBitSet scratch = docs.scratch();
    if (!group.addMatches(docs, isFile, scratch)) {
      return new Counted(docs.none(), 0);
    }
    scratch.and(searched);
    for (Tier tier : tiers) {
      BitSet earlier = isFile ? tier.inFiles() : tier.inMessages();
      if (tier.isStrong() && earlier instanceof FixedBitSet dense) {
        scratch.andNot(dense);
      } else if (tier.isStrong()) {
        scratch.andNot(DocSets.iterator(earlier));
      }
    }
    int found = scratch.cardinality();
    return new Counted(docs.takeScratch(found), found);
  }

  private float weightAt(int messages) {
    return term.importance() * inverseFrequency(messages);
  }

  /** As in BM25. */
  private float inverseFrequency(int messages) {
    return (float) Math.log(1 + (total + SMOOTHING_MESSAGES) / (messages + 0.5));
  }

  /** Returns the weight of a long word that occurs in one message. */
  float maxWeight() {
    return inverseFrequency(1);
  }

  private boolean isRare(int messages) {
    if (term.isGrammar()) {
      return false;
    }
    if (term.importance() < MINOR_IMPORTANCE) {
      return messages <= MAX_RARE_SHARE_IF_MINOR * total;
    }
    // A few messages cannot show whether a short word of a sentence is grammar.
    if (isShortWordOfSentence()) {
      return messages
          <= (term.importance() < LONG_IMPORTANCE
              ? MAX_RARE_SHARE_IF_SHORT * total
              : Math.max(1, MAX_RARE_SHARE * total));
    }
    return messages <= MAX_RARE_SHARE * (total + SMOOTHING_MESSAGES);
  }

  /** Returns whether the term has at most five letters, and is not one of a few keywords. */
  boolean isShortWordOfSentence() {
    return term.kind() == Kind.WORD && term.importance() < 1 && isInSentence;
  }

  boolean canBeQuestionWord() {
    return term.kind() == Kind.WORD
        && term.text().length() <= MAX_QUESTION_WORD_LENGTH
        && isInSentence;
  }

  /** Returns whether the term is a word of at least five letters that occurs in no form. */
  boolean isAbsentSubject() {
    return term.kind() == Kind.WORD
        && !term.isName()
        && term.importance() >= LONG_IMPORTANCE
        && count == 0;
  }

  QueryTerm term() {
    return term;
  }

  List<Tier> tiers() {
    return tiers;
  }

  /** Returns the number of messages with a strong match. */
  int count() {
    return count;
  }

  /** Returns what a message lacks without this term. */
  float fullWeight() {
    return fullWeight;
  }

  /** Returns the variants to highlight. */
  List<Group> variants() {
    return variants;
  }

  /** Returns whether the term looks like a function word, or is only a part of a word. */
  boolean isMinor() {
    return term.importance() < MINOR_IMPORTANCE || term.kind() == Kind.CHARACTER;
  }

  /** Returns whether the term is likely a function word. */
  boolean isFiller() {
    return term.isGrammar()
        || (term.importance() < MINOR_IMPORTANCE
            && count > Math.max(3, MAX_RARE_SHARE_IF_MINOR * total));
  }

  /** Returns the best tier that has a message in one of its sets. */
  @Nullable Tier tierOf(int doc, Function<Tier, BitSet> set) {
    Tier best = null;
    for (Tier tier : tiers) {
      if (set.apply(tier).get(doc) && (best == null || !best.isStrong())) {
        best = tier;
      }
    }
    return best;
  }
}
