package io.kodama.feature.search.index.lucene;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BitSet;
import org.apache.lucene.util.FixedBitSet;

/**
 * Finds the messages with the highest sums of term weights, over all history.
 *
 * <p>A common word is in millions of messages, so the sums are bit-sliced: the weights are rounded
 * to integers, and each binary digit of the sums is a bit set. One operation then adds a weight to
 * 64 documents, or compares 64 sums with the lowest one that can still enter the result.
 */
final class TopCandidates {

  /** The 64-bit words that are scored at a time, which fit in the processor's cache. */
  private static final int WINDOW = 256;

  /** The integer that the highest weight is rounded to. */
  private static final int MAX_WEIGHT = 63;

  record WeightedSet(BitSet docs, float weight) {}

  private record Scored(int doc, int score, long messageId) {}

  private static final Comparator<Scored> WORST_FIRST =
      Comparator.comparingInt(Scored::score).thenComparingLong(Scored::messageId);

  private final PriorityQueue<Scored> best = new PriorityQueue<>(WORST_FIRST);
  private final List<LeafReaderContext> leaves;
  private final List<WeightedSet> sets;
  private final int[] weights;
  private final int limit;

  /** The binary digits of the window's sums, the lowest first. */
  private final long[][] digits;

  private final long[] members = new long[WINDOW];
  private final long[] carry = new long[WINDOW];
  private int minScore = 1;
  private int leafStart;
  private int leafEnd;
  private SortedNumericDocValues ids = DocValues.emptySortedNumeric();

  private TopCandidates(List<LeafReaderContext> leaves, List<WeightedSet> sets, int limit) {
    this.leaves = leaves;
    this.sets = sets;
    this.limit = limit;
    double unit = sets.stream().mapToDouble(WeightedSet::weight).max().orElseThrow() / MAX_WEIGHT;
    weights =
        sets.stream().mapToInt(set -> (int) Math.max(1, Math.round(set.weight() / unit))).toArray();
    digits = new long[digitsOf(Arrays.stream(weights).sum())][WINDOW];
  }

  /** Returns the best of the eligible documents. Of two equal ones, the newer is better. */
  static List<Integer> find(DocSets docs, List<WeightedSet> sets, FixedBitSet eligible, int limit)
      throws IOException {
    List<WeightedSet> used =
        sets.stream()
            .filter(set -> set.docs().nextSetBit(0) != DocIdSetIterator.NO_MORE_DOCS)
            .sorted(Comparator.comparingDouble(WeightedSet::weight))
            .toList();
    if (used.isEmpty()) {
      return List.of();
    }
    TopCandidates top = new TopCandidates(docs.leaves(), used, limit);
    long[] words = eligible.getBits();
    for (int from = 0; from < words.length; from += WINDOW) {
      docs.checkpoint();
      int length = Math.min(WINDOW, words.length - from);
      top.score(from, length);
      top.collect(from, length, words);
    }
    return top.best.stream().sorted(WORST_FIRST.reversed()).map(Scored::doc).toList();
  }

  private static int digitsOf(int number) {
    return Integer.SIZE - Integer.numberOfLeadingZeros(number);
  }

  private void score(int from, int length) {
    for (long[] digit : digits) {
      Arrays.fill(digit, 0);
    }
    int maxSum = 0;
    for (int set = 0; set < weights.length; set++) {
      if (loadMembers(sets.get(set).docs(), from, length)) {
        maxSum += weights[set];
        addToMembers(weights[set], digitsOf(maxSum));
      }
    }
  }

  /** Returns false if the window is known to have no member. */
  private boolean loadMembers(BitSet docs, int from, int length) {
    if (docs instanceof FixedBitSet dense) {
      System.arraycopy(dense.getBits(), from, members, 0, length);
      return true;
    }
    int start = from * Long.SIZE;
    int end = Math.min(docs.length(), start + length * Long.SIZE);
    int doc = next(docs, start, end);
    if (doc >= end) {
      return false;
    }
    Arrays.fill(members, 0);
    for (; doc < end; doc = next(docs, doc + 1, end)) {
      members[(doc - start) / Long.SIZE] |= 1L << doc;
    }
    return true;
  }

  /** A ripple-carry adder. The JIT compiler vectorizes its loops. */
  private void addToMembers(int weight, int usedDigits) {
    int lowest = Integer.numberOfTrailingZeros(weight);
    addHalf(digits[lowest], members, carry);
    for (int digit = lowest + 1; digit < usedDigits; digit++) {
      if ((weight >> digit & 1) == 0) {
        addHalf(digits[digit], carry, carry);
      } else {
        addFull(digits[digit], members, carry);
      }
    }
  }

  private static void addHalf(long[] digit, long[] added, long[] carry) {
    for (int word = 0; word < WINDOW; word++) {
      long old = digit[word];
      long bits = added[word];
      digit[word] = old ^ bits;
      carry[word] = old & bits;
    }
  }

  private static void addFull(long[] digit, long[] added, long[] carry) {
    for (int word = 0; word < WINDOW; word++) {
      long old = digit[word];
      long bits = added[word];
      long carried = carry[word];
      digit[word] = old ^ bits ^ carried;
      carry[word] = (old & bits) | (carried & (old ^ bits));
    }
  }

  /** Offers the eligible documents of the window whose sums are at least {@link #minScore}. */
  private void collect(int from, int length, long[] eligible) throws IOException {
    int lowest = Integer.numberOfTrailingZeros(minScore);
    System.arraycopy(digits[lowest], 0, members, 0, WINDOW);
    for (int digit = lowest + 1; digit < digits.length; digit++) {
      compare(digits[digit], -(minScore >> digit & 1L), members);
    }
    for (int word = 0; word < length; word++) {
      for (long rest = members[word] & eligible[from + word]; rest != 0; rest &= rest - 1) {
        int bit = Long.numberOfTrailingZeros(rest);
        int score = 0;
        for (int digit = 0; digit < digits.length; digit++) {
          score |= (int) (digits[digit][word] >>> bit & 1) << digit;
        }
        if (score >= minScore) {
          offer((from + word) * Long.SIZE + bit, score);
        }
      }
    }
  }

  /** Extends a comparison by the next higher digit, which decides unless it is equal. */
  private static void compare(long[] digit, long required, long[] atLeast) {
    for (int word = 0; word < WINDOW; word++) {
      long bits = digit[word];
      atLeast[word] = (bits & atLeast[word]) | ((bits | atLeast[word]) & ~required);
    }
  }

  private void offer(int doc, int score) throws IOException {
    if (doc >= leafEnd) {
      LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(doc, leaves));
      leafStart = leaf.docBase;
      leafEnd = leafStart + leaf.reader().maxDoc();
      ids = DocValues.getSortedNumeric(leaf.reader(), MessageDocuments.ID);
    }
    if (!ids.advanceExact(doc - leafStart)) {
      return;
    }
    Scored candidate = new Scored(doc, score, ids.nextValue());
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
