package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Matches;
import org.apache.lucene.search.MatchesIterator;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Finds the passages of a message's files that match a query best. */
final class PassageFinder {

  /** The share of a term's weight in the best passage. A message's own text ranks higher. */
  private static final float BEST_PASSAGE_SHARE = 0.9f;

  private static final float OTHER_PASSAGE_SHARE = 0.3f;

  private final DocSets docs;
  private final List<TermMatches> terms;
  private final List<TermMatches> notable;
  private final Map<Query, Weight> weights = new HashMap<>();

  /**
   * @param notable the terms that decide which passage is best
   */
  PassageFinder(DocSets docs, List<TermMatches> terms, List<TermMatches> notable) {
    this.notable = notable;
    this.docs = docs;
    this.terms = terms;
  }

  /**
   * Adds the terms in a message's files to its evidence. Returns the best passage of each file,
   * best first, and then a passage for each quoted phrase.
   */
  List<Passage> addMatches(int doc, Evidence evidence) throws IOException {
    List<Set<Passage>> occurrences = new ArrayList<>();
    Map<Passage, Float> scores = new HashMap<>();
    Map<LeafReaderContext, List<Integer>> chunks =
        Arrays.stream(docs.fileChunks().textOf(doc))
            .sorted()
            .boxed()
            .collect(
                Collectors.groupingBy(
                    chunk -> docs.leaves().get(ReaderUtil.subIndex(chunk, docs.leaves()))));
    for (TermMatches term : terms) {
      Tier tier = term.tierOf(doc, Tier::inFiles);
      Set<Passage> passages =
          tier != null && notable.contains(term) ? passagesOf(term, chunks) : Set.of();
      occurrences.add(passages);
      if (tier != null) {
        passages.forEach(passage -> scores.merge(passage, tier.weight(), Float::sum));
      }
    }
    Comparator<Passage> bestFirst =
        Comparator.comparingDouble((Passage passage) -> -scores.getOrDefault(passage, 0f))
            .thenComparingInt(Passage::file)
            .thenComparingInt(Passage::number);
    List<Passage> ranked = scores.keySet().stream().sorted(bestFirst).toList();
    Set<Integer> files = new HashSet<>();
    Set<Passage> found = new LinkedHashSet<>();
    ranked.stream().filter(passage -> files.add(passage.file())).forEach(found::add);
    for (int term = 0; term < terms.size(); term++) {
      Tier tier = terms.get(term).tierOf(doc, Tier::inFiles);
      Set<Passage> passages = occurrences.get(term);
      if (tier != null) {
        boolean isInBest = !passages.isEmpty() && passages.contains(ranked.getFirst());
        evidence.add(term, tier, isInBest ? BEST_PASSAGE_SHARE : OTHER_PASSAGE_SHARE);
      }
      if (terms.get(term).term().kind() == Kind.QUOTED) {
        passages.stream().min(bestFirst).ifPresent(found::add);
      }
    }
    return List.copyOf(found);
  }

  private Set<Passage> passagesOf(TermMatches term, Map<LeafReaderContext, List<Integer>> chunks)
      throws IOException {
    Set<Passage> passages = new HashSet<>();
    IntConsumer add = position -> passages.add(FileTokens.passageAt(position));
    for (var segment : chunks.entrySet()) {
      docs.checkpoint();
      LeafReaderContext leaf = segment.getKey();
      int[] inLeaf = segment.getValue().stream().mapToInt(doc -> doc - leaf.docBase).toArray();
      for (TermVariants.Group group : term.variants()) {
        for (BytesRef token : group.tokens) {
          findPositions(docs.positionsInFiles(leaf, token), inLeaf, add);
        }
        for (Query query : group.inFiles) {
          findPositions(query, leaf, inLeaf, add);
        }
      }
    }
    return passages;
  }

  private static void findPositions(@Nullable PostingsEnum token, int[] chunks, IntConsumer found)
      throws IOException {
    for (int doc : chunks) {
      if (token != null && advanceTo(token, doc)) {
        for (int left = token.freq(); left > 0; left--) {
          found.accept(token.nextPosition());
        }
      }
    }
  }

  private void findPositions(Query query, LeafReaderContext leaf, int[] chunks, IntConsumer found)
      throws IOException {
    Weight weight = weights.get(query);
    if (weight == null) {
      weight = docs.weightOf(query);
      weights.put(query, weight);
    }
    Scorer scorer = weight.scorer(leaf);
    DocIdSetIterator matching = scorer == null ? DocIdSetIterator.empty() : scorer.iterator();
    for (int doc : chunks) {
      Matches matches = advanceTo(matching, doc) ? weight.matches(leaf, doc) : null;
      MatchesIterator positions =
          matches == null ? null : matches.getMatches(MessageDocuments.FILE_TEXT);
      while (positions != null && positions.next()) {
        found.accept(positions.startPosition());
      }
    }
  }

  private static boolean advanceTo(DocIdSetIterator iterator, int doc) throws IOException {
    return (iterator.docID() < doc ? iterator.advance(doc) : iterator.docID()) == doc;
  }
}
