package io.kodama.feature.search.index.lucene;

import io.kodama.feature.search.index.SearchQuery.Kind;
import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/**
 * Maps the {@linkplain FileDocuments chunks} of one index snapshot to the documents of their
 * messages, which can be in other segments. It takes 8 bytes for each chunk. Immutable.
 */
final class FileChunks {

  private static final int NO_MESSAGE = -1;
  private static final Term HAS_FILE = new Term(MessageDocuments.HAS, Kind.FILE.name());

  /** The document numbers of the live chunks, in ascending order. */
  private final int[] chunks;

  /** The document number of each chunk's message. */
  private final int[] messages;

  FileChunks(IndexReader reader) throws IOException {
    IntStream.Builder docs = IntStream.builder();
    LongStream.Builder ids = LongStream.builder();
    for (LeafReaderContext leaf : reader.leaves()) {
      NumericDocValues values = DocValues.getNumeric(leaf.reader(), FileDocuments.MESSAGE_ID);
      while (nextLive(values, leaf)) {
        docs.add(leaf.docBase + values.docID());
        ids.add(values.longValue());
      }
    }
    long[] messageIds = ids.build().toArray();
    long[] sortedIds = messageIds.clone();
    Arrays.sort(sortedIds);
    int[] found = findMessages(reader, sortedIds);
    chunks = docs.build().toArray();
    messages =
        Arrays.stream(messageIds)
            .mapToInt(id -> found[Arrays.binarySearch(sortedIds, id)])
            .toArray();
  }

  /** Returns the document of each ID, at the index that a binary search for the ID returns. */
  private static int[] findMessages(IndexReader reader, long[] sortedIds) throws IOException {
    int[] found = new int[sortedIds.length];
    Arrays.fill(found, NO_MESSAGE);
    for (LeafReaderContext leaf : reader.leaves()) {
      PostingsEnum docs = sortedIds.length == 0 ? null : leaf.reader().postings(HAS_FILE);
      if (docs == null) {
        continue;
      }
      SortedNumericDocValues ids = DocValues.getSortedNumeric(leaf.reader(), MessageDocuments.ID);
      while (nextLive(docs, leaf)) {
        int at =
            ids.advanceExact(docs.docID()) ? Arrays.binarySearch(sortedIds, ids.nextValue()) : -1;
        if (at >= 0) {
          found[at] = leaf.docBase + docs.docID();
        }
      }
    }
    return found;
  }

  private static boolean nextLive(DocIdSetIterator docs, LeafReaderContext leaf)
      throws IOException {
    Bits live = leaf.reader().getLiveDocs();
    while (docs.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
      if (live == null || live.get(docs.docID())) {
        return true;
      }
    }
    return false;
  }

  /** Adds the message of each chunk in a set of documents. */
  void addMessages(FixedBitSet docs) {
    for (int i = 0; i < chunks.length; i++) {
      if (docs.get(chunks[i]) && messages[i] != NO_MESSAGE) {
        docs.set(messages[i]);
      }
    }
  }

  void removeChunks(FixedBitSet docs) {
    for (int chunk : chunks) {
      docs.clear(chunk);
    }
  }

  /** Returns whether a document is a chunk of a message in a set. */
  boolean belongsTo(int doc, Bits among) {
    int at = Arrays.binarySearch(chunks, doc);
    return at >= 0 && messages[at] != NO_MESSAGE && among.get(messages[at]);
  }

  /** Returns the documents with the text of a message's files. In format 4, that is its own. */
  int[] textOf(int message) {
    IntStream.Builder docs = IntStream.builder().add(message);
    for (int i = 0; i < chunks.length; i++) {
      if (messages[i] == message) {
        docs.add(chunks[i]);
      }
    }
    return docs.build().toArray();
  }
}
