package io.kodama.feature.search.index.lucene;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.lucene.MessageDocuments.IndexedMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.util.Bits;

/**
 * Finds the messages before and after a message, in the order that a reader sees them: in its
 * thread if it is a reply, and otherwise in its room. Not thread-safe.
 */
final class Neighbors {

  /** The neighbors on each side. */
  static final int REACH = 4;

  /** Replies in threads and deleted messages lie between the neighbors in a room. */
  private static final int MAX_SEQ_DISTANCE = 12;

  private static final int MAX_REPLIES = 2_000;
  private static final int NONE = -1;

  private final DocSets docs;
  private final ThreadLinks links;
  private final Bits searched;
  private final Map<Integer, IndexedMessage> messages = new HashMap<>();
  private final Map<MessagePosition, Integer> docsByPosition = new HashMap<>();

  /** The documents of each thread, by sequence number. */
  private final Map<MessagePosition, NavigableMap<Long, Integer>> threads = new HashMap<>();

  /**
   * @param searched the messages of the searched rooms that are not deleted
   */
  Neighbors(DocSets docs, ThreadLinks links, Bits searched) {
    this.docs = docs;
    this.links = links;
    this.searched = searched;
  }

  IndexedMessage read(int doc) throws IOException {
    IndexedMessage message = messages.get(doc);
    if (message == null) {
      message = MessageDocuments.read(docs.leaves(), doc);
      messages.put(doc, message);
    }
    return message;
  }

  /** Returns the documents of the earlier messages, the nearest first. */
  List<Integer> before(int doc) throws IOException {
    MessagePosition thread = read(doc).thread();
    return thread == null
        ? inRoom(doc, -1)
        : nearest(threadAt(thread).headMap(seqOf(doc), false).descendingMap());
  }

  /** Returns the documents of the later messages, the nearest first. */
  List<Integer> after(int doc) throws IOException {
    MessagePosition thread = read(doc).thread();
    return thread == null ? inRoom(doc, 1) : nearest(threadAt(thread).tailMap(seqOf(doc), false));
  }

  /** Returns the replies in the thread that a message starts, in order. */
  List<Integer> repliesTo(int doc) throws IOException {
    return List.copyOf(threadAt(read(doc).position()).tailMap(seqOf(doc), false).values());
  }

  /** Returns the first message of a reply's thread, or none if it is deleted. */
  List<Integer> firstMessageOf(MessagePosition thread, int reply) throws IOException {
    int root = find(thread, reply);
    return root == NONE ? List.of() : List.of(root);
  }

  private long seqOf(int doc) throws IOException {
    return read(doc).position().seq();
  }

  private static List<Integer> nearest(Map<Long, Integer> side) {
    return side.values().stream().limit(REACH).toList();
  }

  private List<Integer> inRoom(int doc, int step) throws IOException {
    MessagePosition position = read(doc).position();
    List<Integer> found = new ArrayList<>();
    for (int distance = 1; distance <= MAX_SEQ_DISTANCE && found.size() < REACH; distance++) {
      long seq = position.seq() + (long) step * distance;
      int other = seq > 0 ? find(new MessagePosition(position.roomId(), seq), doc) : NONE;
      if (other != NONE && read(other).thread() == null) {
        found.add(other);
      }
    }
    return found;
  }

  /** Starts with the segment of a nearby document, which usually has the message. */
  private int find(MessagePosition position, int near) throws IOException {
    Integer doc = docsByPosition.get(position);
    if (doc == null) {
      doc = NONE;
      List<LeafReaderContext> leaves = docs.leaves();
      int first = ReaderUtil.subIndex(near, leaves);
      for (int i = 0; i < leaves.size() && doc == NONE; i++) {
        LeafReaderContext leaf = leaves.get((first + i) % leaves.size());
        doc =
            docs.findFirst(
                leaf, MessageDocuments.POSITION, MessageDocuments.encode(position), searched);
      }
      docsByPosition.put(position, doc);
    }
    return doc;
  }

  private NavigableMap<Long, Integer> threadAt(MessagePosition root) throws IOException {
    NavigableMap<Long, Integer> thread = threads.get(root);
    if (thread == null) {
      docs.checkpoint();
      List<Integer> replies = links.findReplies(root, searched, MAX_REPLIES);
      thread = new TreeMap<>(MessageDocuments.bySeq(docs.leaves(), replies));
      if (!replies.isEmpty()) {
        int first = find(root, replies.getFirst());
        if (first != NONE) {
          thread.put(root.seq(), first);
        }
      }
      threads.put(root, thread);
    }
    return thread;
  }
}
