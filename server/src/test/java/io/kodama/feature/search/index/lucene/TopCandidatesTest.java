package io.kodama.feature.search.index.lucene;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.search.index.lucene.TopCandidates.WeightedSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.LongField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.util.BitSet;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;
import org.junit.jupiter.api.Test;

/** Compares the bit-sliced sums with plain ones. */
class TopCandidatesTest {

  /** Several windows, of which the last is partial. */
  private static final int DOCS = 40_001;

  private final Random random = new Random(1);

  @Test
  void shouldReturnTheHighestSumsAndOfEqualOnesTheNewest() throws IOException {
    try (var directory = new ByteBuffersDirectory();
        var writer =
            new IndexWriter(directory, new IndexWriterConfig().setMaxBufferedDocs(15_000))) {
      for (int doc = 0; doc < DOCS; doc++) {
        writer.addDocument(List.of(new LongField(MessageDocuments.ID, doc, Field.Store.NO)));
      }
      try (var reader = DirectoryReader.open(writer)) {
        var docs =
            new DocSets((SnapshotSearcher) SnapshotSearcher.FACTORY.newSearcher(reader, null));
        for (int count : List.of(1, 2, 7, 40)) {
          List<WeightedSet> sets = new ArrayList<>();
          for (int i = 0; i < count; i++) {
            FixedBitSet members = randomSet(i % 2 == 0 ? 0.3 : 0.002);
            // With 63 as the highest, no weight is rounded.
            int weight = i == 0 ? 63 : random.nextInt(1, 64);
            sets.add(
                new WeightedSet(
                    BitSet.of(new BitSetIterator(members, members.cardinality()), DOCS), weight));
          }
          FixedBitSet eligible = randomSet(0.5);

          assertThat(TopCandidates.find(docs, sets, eligible, 50))
              .isEqualTo(
                  IntStream.range(0, DOCS)
                      .filter(eligible::get)
                      .boxed()
                      .sorted(
                          Comparator.comparingDouble((Integer doc) -> sum(sets, doc))
                              .thenComparingInt(doc -> doc)
                              .reversed())
                      .limit(50)
                      .toList());
        }
      }
    }
  }

  private static double sum(List<WeightedSet> sets, int doc) {
    return sets.stream().filter(set -> set.docs().get(doc)).mapToDouble(WeightedSet::weight).sum();
  }

  private FixedBitSet randomSet(double density) {
    FixedBitSet set = new FixedBitSet(DOCS);
    IntStream.range(0, DOCS).filter(_ -> random.nextDouble() < density).forEach(set::set);
    return set;
  }
}
