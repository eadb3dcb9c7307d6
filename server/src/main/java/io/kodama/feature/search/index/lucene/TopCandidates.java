package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BitSet;
import org.apache.lucene.util.FixedBitSet;

/**
 * Finds the messages with the highest sums of term weights, over all history. Matches in files are
 * ranked separately, because a long file contains many words by chance.
 */
final class TopCandidates {

  /** The number of documents that are scored at a time, which bounds the memory. */
  private static final int WINDOW = 1 << 14;

  private record WeightedSet(BitSet docs, float weight) {}

  private record Scored(int doc, float score, long messageId) {}

  private static final Comparator<Scored> WORST_FIRST =
      Comparator.comparingDouble(Scored::score).thenComparingLong(Scored::messageId);

  private final PriorityQueue<Scored> best = new PriorityQueue<>(WORST_FIRST);
  private final float[] scores = new float[WINDOW];
  private final List<WeightedSet> sets;
  private final int limit;
  private float minScore = Float.MIN_NORMAL;

  private TopCandidates(List<Tier> tiers, boolean inFiles, int limit) {
    this.sets =
        tiers.stream()
            .map(
                tier ->
                    new WeightedSet(inFiles ? tier.inFiles() : tier.inMessages(), tier.weight()))
            .filter(set -> set.docs().nextSetBit(0) != DocIdSetIterator.NO_MORE_DOCS)
            .toList();
    this.limit = limit;
  }

  /** Returns the best of the eligible documents. Of two equal ones, the newer is better. */
  static List<Integer> find(
      List<LeafReaderContext> leaves, List<Tier> tiers, boolean inFiles, BitSet eligible, int limit)
      throws IOException {
    TopCandidates top = new TopCandidates(tiers, inFiles, limit);
    for (LeafReaderContext leaf : top.sets.isEmpty() ? List.<LeafReaderContext>of() : leaves) {
      SortedNumericDocValues ids = DocValues.getSortedNumeric(leaf.reader(), MessageDocuments.ID);
      int end = leaf.docBase + leaf.reader().maxDoc();
      for (int from = leaf.docBase; from < end; from += WINDOW) {
        int to = Math.min(end, from + WINDOW);
        top.score(from, to);
        for (int doc = from; doc < to; doc++) {
          float score = top.scores[doc - from];
          if (score >= top.minScore && eligible.get(doc) && ids.advanceExact(doc - leaf.docBase)) {
            top.offer(new Scored(doc, score, ids.nextValue()));
          }
        }
      }
    }
    return top.best.stream().sorted(WORST_FIRST.reversed()).map(Scored::doc).toList();
  }

  private void score(int from, int to) throws IOException {
    Arrays.fill(scores, 0);
    for (WeightedSet set : sets) {
      BitSet docs = set.docs();
      float weight = set.weight();
      if (docs instanceof FixedBitSet dense) {
        dense.forEach(from, to, -from, offset -> scores[offset] += weight);
        continue;
      }
      for (int doc = next(docs, from, to); doc < to; doc = next(docs, doc + 1, to)) {
        scores[doc - from] += weight;
      }
    }
  }

  private void offer(Scored candidate) {
    if (best.size() < limit) {
      best.add(candidate);
    } else if (WORST_FIRST.compare(candidate, best.element()) > 0) {
      best.remove();
      best.add(candidate);
      minScore = best.element().score();
    }
  }

  private static int next(BitSet docs, int from, int to) {
    return from < to ? docs.nextSetBit(from, to) : DocIdSetIterator.NO_MORE_DOCS;
  }
}
