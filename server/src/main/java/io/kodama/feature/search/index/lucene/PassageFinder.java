package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.CloseHits.Passage;
import io.kodama.feature.search.index.QueryTerm.Kind;
import io.kodama.feature.search.index.lucene.TermMatches.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.Matches;
import org.apache.lucene.search.MatchesIterator;
import org.apache.lucene.search.Weight;

/** Finds the passages of a message's files that match a query best. */
final class PassageFinder {

  /** The share of a term's weight in the best passage. A message's own text ranks higher. */
  private static final float BEST_PASSAGE_SHARE = 0.9f;

  private static final float OTHER_PASSAGE_SHARE = 0.3f;

  private final DocSets docs;
  private final List<TermMatches> terms;
  private final List<TermMatches> notable;
  private final Map<TermMatches, Weight> weights = new HashMap<>();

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
    int[] chunks = docs.fileChunks().textOf(doc);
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

  private Set<Passage> passagesOf(TermMatches term, int[] chunks) throws IOException {
    Weight weight = weights.get(term);
    if (weight == null) {
      weight =
          docs.weightOf(
              LuceneQueries.union(
                  term.variants().stream().map(TermVariants.Group::fileQuery).toList()));
      weights.put(term, weight);
    }
    List<LeafReaderContext> leaves = docs.leaves();
    Set<Passage> passages = new HashSet<>();
    for (int doc : chunks) {
      docs.checkpoint();
      LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(doc, leaves));
      Matches matches = weight.matches(leaf, doc - leaf.docBase);
      MatchesIterator positions =
          matches == null ? null : matches.getMatches(MessageDocuments.FILE_TEXT);
      while (positions != null && positions.next()) {
        passages.add(FileTokens.passageAt(positions.startPosition()));
      }
    }
    return passages;
  }
}
