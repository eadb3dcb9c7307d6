package io.kodama.feature.search.index.lucene;

import io.kodama.model.RoomId;
import io.kodama.platform.capacity.Cancellation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BitSet;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/** Runs queries into bit sets of the index's document numbers. Not thread-safe. */
final class DocSets {

  /** Above this number of rooms, reading the room of each message is faster than their terms. */
  private static final int MAX_ROOM_TERMS = 1_000;

  /** A set with a larger share of the documents is stored as plain bits. */
  private static final int SPARSE_DIVISOR = 128;

  /** A search runs on a virtual thread, which keeps its core until it yields. */
  private static final long TIME_SLICE_NANOS = Duration.ofMillis(5).toNanos();

  private final IndexSearcher searcher;
  private final FileChunks fileChunks;
  private final Cancellation cancellation = Cancellation.current();
  private long sliceStartNanos = System.nanoTime();

  /** By field and segment. Creating one costs more than the lookups of a query's term. */
  private final Map<String, List<TermsEnum>> dictionaries = new HashMap<>();

  DocSets(SnapshotSearcher searcher) throws IOException {
    this.searcher = searcher;
    this.fileChunks = searcher.fileChunks();
  }

  FileChunks fileChunks() {
    return fileChunks;
  }

  /** Ends a cancelled search, and lets other requests run. Call it between steps. */
  void checkpoint() {
    cancellation.throwIfCancelled();
    if (System.nanoTime() - sliceStartNanos > TIME_SLICE_NANOS) {
      LockSupport.parkNanos(1); // unmounts the thread
      sliceStartNanos = System.nanoTime();
    }
  }

  List<LeafReaderContext> leaves() {
    return searcher.getLeafContexts();
  }

  FixedBitSet empty() {
    return new FixedBitSet(searcher.getIndexReader().maxDoc());
  }

  /** Returns the messages of some rooms that are not deleted. */
  FixedBitSet messagesOf(Set<RoomId> rooms) throws IOException {
    FixedBitSet docs = empty();
    if (rooms.size() > MAX_ROOM_TERMS) {
      addMatches(LuceneQueries.roomFilter(rooms), docs);
    } else {
      addTokens(
          MessageDocuments.ROOM,
          rooms.stream().map(room -> new BytesRef(room.toString())).sorted().toList(),
          docs);
    }
    for (LeafReaderContext leaf : searcher.getLeafContexts()) {
      Bits live = leaf.reader().getLiveDocs();
      for (int doc = 0; live != null && doc < live.length(); doc++) {
        if (!live.get(doc)) {
          docs.clear(leaf.docBase + doc);
        }
      }
    }
    return docs;
  }

  /** Adds the matches of a query, including deleted documents. */
  void addMatches(Query query, FixedBitSet docs) throws IOException {
    Weight weight = weightOf(query);
    for (LeafReaderContext leaf : searcher.getLeafContexts()) {
      Scorer scorer = weight.scorer(leaf);
      if (scorer != null) {
        add(scorer.iterator(), leaf, docs);
      }
    }
  }

  /** Adds the documents with any of some sorted tokens, including deleted ones. */
  void addTokens(String field, Collection<BytesRef> tokens, FixedBitSet docs) throws IOException {
    for (LeafReaderContext leaf : leaves()) {
      TermsEnum dictionary = dictionariesOf(field).get(leaf.ord);
      PostingsEnum postings = null;
      for (BytesRef token : tokens) {
        if (dictionary.seekExact(token)) {
          postings = dictionary.postings(postings, PostingsEnum.NONE);
          add(postings, leaf, docs);
        }
      }
    }
  }

  /** Returns the occurrences of a token in the files of a segment, or null if it has none. */
  @Nullable PostingsEnum positionsInFiles(LeafReaderContext leaf, BytesRef token)
      throws IOException {
    TermsEnum dictionary = dictionariesOf(MessageDocuments.FILE_TEXT).get(leaf.ord);
    return dictionary.seekExact(token) ? dictionary.postings(null, PostingsEnum.POSITIONS) : null;
  }

  private List<TermsEnum> dictionariesOf(String field) throws IOException {
    List<TermsEnum> bySegment = dictionaries.computeIfAbsent(field, _ -> new ArrayList<>());
    while (bySegment.size() < leaves().size()) {
      bySegment.add(Terms.getTerms(leaves().get(bySegment.size()).reader(), field).iterator());
    }
    return bySegment;
  }

  private void add(DocIdSetIterator matches, LeafReaderContext leaf, FixedBitSet docs)
      throws IOException {
    checkpoint();
    matches.nextDoc();
    matches.intoBitSet(leaf.reader().maxDoc(), docs, -leaf.docBase);
  }

  Weight weightOf(Query query) throws IOException {
    return searcher.createWeight(searcher.rewrite(query), ScoreMode.COMPLETE_NO_SCORES, 1);
  }

  /** Returns a copy that is small if the set is. */
  static BitSet compact(FixedBitSet docs) throws IOException {
    int count = docs.cardinality();
    return count > docs.length() / SPARSE_DIVISOR
        ? docs.clone()
        : BitSet.of(new BitSetIterator(docs, count), docs.length());
  }

  static DocIdSetIterator iterator(BitSet docs) {
    return new BitSetIterator(docs, docs.approximateCardinality());
  }
}
