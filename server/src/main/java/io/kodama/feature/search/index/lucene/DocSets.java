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
import java.util.TreeSet;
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
import org.apache.lucene.util.SparseFixedBitSet;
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
  private final BitSet none;
  private final Cancellation cancellation = Cancellation.current();
  private @Nullable FixedBitSet scratch;
  private long sliceStartNanos = System.nanoTime();

  /** By field and segment. Creating one costs more than the lookups of a query's term. */
  private final Map<String, List<TermsEnum>> dictionaries = new HashMap<>();

  DocSets(SnapshotSearcher searcher) throws IOException {
    this.searcher = searcher;
    this.fileChunks = searcher.fileChunks();
    this.none = new SparseFixedBitSet(Math.max(1, searcher.getIndexReader().maxDoc()));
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

  /** Returns an empty set, which must not be changed. */
  BitSet none() {
    return none;
  }

  /** Returns the messages of some rooms that are not deleted. */
  FixedBitSet messagesOf(Set<RoomId> rooms) throws IOException {
    FixedBitSet docs = empty();
    Set<BytesRef> tokens = new TreeSet<>();
    FixedBitSet inMany = rooms.size() > MAX_ROOM_TERMS ? empty() : null;
    if (inMany != null) {
      addMatches(LuceneQueries.roomFilter(rooms), inMany);
    } else {
      rooms.forEach(room -> tokens.add(new BytesRef(room.toString())));
    }
    for (LeafReaderContext leaf : leaves()) {
      int size = leaf.reader().maxDoc();
      FixedBitSet inLeaf = inRooms(leaf, tokens);
      if (inMany != null) {
        FixedBitSet.orRange(inMany, leaf.docBase, inLeaf, 0, size);
      }
      Bits live = leaf.reader().getLiveDocs();
      if (live != null) {
        live.applyMask(inLeaf, 0);
      }
      FixedBitSet.orRange(inLeaf, 0, docs, leaf.docBase, size);
    }
    fileChunks.removeChunks(docs);
    return docs;
  }

  /**
   * Returns the documents of a segment that are in some rooms, and maybe its chunks of files. If
   * the rooms have most of the messages, it reads those of the other rooms instead.
   */
  private FixedBitSet inRooms(LeafReaderContext leaf, Set<BytesRef> rooms) throws IOException {
    checkpoint();
    int size = leaf.reader().maxDoc();
    TermsEnum dictionary = dictionariesOf(MessageDocuments.ROOM).get(leaf.ord);
    long count = 0;
    for (BytesRef room : rooms) {
      count += dictionary.seekExact(room) ? dictionary.docFreq() : 0;
    }
    FixedBitSet docs = new FixedBitSet(size);
    PostingsEnum postings = null;
    if (count <= size / 2) {
      for (BytesRef room : rooms) {
        if (dictionary.seekExact(room)) {
          postings = dictionary.postings(postings, PostingsEnum.NONE);
          docs.or(postings);
        }
      }
      return docs;
    }
    TermsEnum all = Terms.getTerms(leaf.reader(), MessageDocuments.ROOM).iterator();
    for (BytesRef room = all.next(); room != null; room = all.next()) {
      if (!rooms.contains(room)) {
        postings = all.postings(postings, PostingsEnum.NONE);
        docs.or(postings);
      }
    }
    docs.flip(0, size);
    return docs;
  }

  /** Adds the matches of a query, including deleted documents. Returns whether there are any. */
  boolean addMatches(Query query, FixedBitSet docs) throws IOException {
    Weight weight = weightOf(query);
    boolean found = false;
    for (LeafReaderContext leaf : searcher.getLeafContexts()) {
      Scorer scorer = weight.scorer(leaf);
      if (scorer != null) {
        found |= add(scorer.iterator(), leaf, docs);
      }
    }
    return found;
  }

  /**
   * Adds the documents with any of some sorted tokens, including deleted ones. Returns whether
   * there are any.
   */
  boolean addTokens(String field, Collection<BytesRef> tokens, FixedBitSet docs)
      throws IOException {
    boolean found = false;
    for (LeafReaderContext leaf : leaves()) {
      TermsEnum dictionary = dictionariesOf(field).get(leaf.ord);
      PostingsEnum postings = null;
      for (BytesRef token : tokens) {
        if (dictionary.seekExact(token)) {
          postings = dictionary.postings(postings, PostingsEnum.NONE);
          found |= add(postings, leaf, docs);
        }
      }
    }
    return found;
  }

  /** Returns the first document of a segment that has a token and is in a set, or -1. */
  int findFirst(LeafReaderContext leaf, String field, BytesRef token, Bits among)
      throws IOException {
    TermsEnum dictionary = dictionariesOf(field).get(leaf.ord);
    if (dictionary.seekExact(token)) {
      PostingsEnum postings = dictionary.postings(null, PostingsEnum.NONE);
      while (postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        if (among.get(leaf.docBase + postings.docID())) {
          return leaf.docBase + postings.docID();
        }
      }
    }
    return -1;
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

  private boolean add(DocIdSetIterator matches, LeafReaderContext leaf, FixedBitSet docs)
      throws IOException {
    checkpoint();
    boolean found = matches.nextDoc() != DocIdSetIterator.NO_MORE_DOCS;
    matches.intoBitSet(leaf.reader().maxDoc(), docs, -leaf.docBase);
    return found;
  }

  Weight weightOf(Query query) throws IOException {
    return searcher.createWeight(searcher.rewrite(query), ScoreMode.COMPLETE_NO_SCORES, 1);
  }

  /** Returns an empty set. If the caller adds to it, it must call {@link #takeScratch}. */
  FixedBitSet scratch() {
    if (scratch == null) {
      scratch = empty();
    }
    return scratch;
  }

  /** Returns the documents that were added to the scratch set, in little memory if they are few. */
  BitSet takeScratch(int count) throws IOException {
    FixedBitSet docs = scratch();
    if (count > docs.length() / SPARSE_DIVISOR) {
      scratch = null;
      return docs;
    }
    BitSet sparse = BitSet.of(new BitSetIterator(docs, count), docs.length());
    docs.clear();
    return sparse;
  }

  static DocIdSetIterator iterator(BitSet docs) {
    return new BitSetIterator(docs, docs.approximateCardinality());
  }
}
