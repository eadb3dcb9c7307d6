package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.FieldExistsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/**
 * Finds the replies in a thread. Only a reply names its thread, so the first message is not indexed
 * again when it gets one. Not thread-safe.
 */
final class ThreadLinks {

  private final TermsEnum threads;

  ThreadLinks(IndexReader reader) throws IOException {
    Terms terms = MultiTerms.getTerms(reader, MessageDocuments.THREAD);
    threads = terms == null ? TermsEnum.EMPTY : terms.iterator();
  }

  /** Returns the documents of a thread's replies that are in a set, in ascending order. */
  List<Integer> findReplies(MessagePosition root, Bits among, int limit) throws IOException {
    List<Integer> docs = new ArrayList<>();
    if (threads.seekExact(MessageDocuments.encode(root))) {
      PostingsEnum postings = threads.postings(null, PostingsEnum.NONE);
      while (docs.size() < limit && postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        if (among.get(postings.docID())) {
          docs.add(postings.docID());
        }
      }
    }
    return docs;
  }

  /** Matches the replies in some rooms, and the messages that have or had replies. */
  Query inThreads(Set<RoomId> rooms) throws IOException {
    List<BytesRef> roots = new ArrayList<>();
    for (BytesRef root = threads.next(); root != null; root = threads.next()) {
      if (rooms.contains(MessageDocuments.roomOf(root))) {
        roots.add(BytesRef.deepCopyOf(root));
      }
    }
    return new BooleanQuery.Builder()
        .add(new FieldExistsQuery(MessageDocuments.THREAD_SEQ), Occur.SHOULD)
        .add(new TermInSetQuery(MessageDocuments.POSITION, roots), Occur.SHOULD)
        .build();
  }
}
