package io.kodama.feature.search.index;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This server's local full-text index. It may lag behind the store and contain messages that have
 * since been edited or deleted, so callers must verify hits against the stored messages.
 *
 * <p>One thread writes; any thread may search. Both block on disk I/O.
 */
public interface SearchIndex extends AutoCloseable {

  /**
   * The position of a candidate message.
   *
   * @param millis the message's time, if the hits are ordered by it
   * @param threadSeq the first message of a reply's thread, if the index has it
   */
  record Hit(
      RoomId roomId,
      long seq,
      MessageId messageId,
      @Nullable Long millis,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long threadSeq) {}

  /**
   * The criteria of a search.
   *
   * @param rooms the rooms to search
   * @param excluded phrases that must not occur; the index excludes such messages where it can be
   *     certain
   * @param from the allowed authors; null for all
   * @param notFrom the excluded authors
   * @param start the inclusive lower time bound; null for none
   * @param end the exclusive upper time bound; null for none
   * @param subset null unless the query has an {@code is:} filter
   */
  record Criteria(
      Set<RoomId> rooms,
      List<Phrase> phrases,
      List<Phrase> excluded,
      @Nullable Set<UserId> from,
      Set<UserId> notFrom,
      @Nullable Instant start,
      @Nullable Instant end,
      Set<Kind> has,
      Set<Kind> hasNot,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Subset subset) {

    /** Returns whether a message passes the filters. Phrases are not checked. */
    public boolean matchesFilters(Message message) {
      Set<Kind> kinds = has.isEmpty() && hasNot.isEmpty() ? Set.of() : Kind.of(message);
      return rooms.contains(message.roomId())
          && (from == null || from.contains(message.userId()))
          && !notFrom.contains(message.userId())
          && (start == null || !message.timestamp().isBefore(start))
          && (end == null || message.timestamp().isBefore(end))
          && kinds.containsAll(has)
          && Collections.disjoint(kinds, hasNot)
          && (subset == null || subset.contains(message));
    }
  }

  /**
   * The messages that the {@code is:} filters select.
   *
   * @param only null for all messages
   * @param inThread whether a message must be a reply or have one, or must not; null for either
   */
  record Subset(
      @Nullable Set<MessagePosition> only,
      Set<MessagePosition> except,
      @Nullable Boolean inThread) {

    boolean contains(Message message) {
      MessagePosition position = MessagePosition.of(message);
      ThreadSummary replies = message.revision().replies();
      boolean isInThread =
          message.placement().threadSeq() != null || (replies != null && replies.count() > 0);
      return (only == null || only.contains(position))
          && !except.contains(position)
          && (inThread == null || inThread == isInThread);
    }
  }

  /**
   * Returns the candidates for any of the selections, newest first.
   *
   * @param before the message ID of the exclusive upper bound
   * @param beforeMillis its time. If null, only IDs are compared and ordered.
   */
  List<Hit> searchNewest(
      List<Criteria> selections, MessageId before, @Nullable Long beforeMillis, int limit)
      throws IOException;

  /**
   * Returns the most relevant of the newest candidates, best first. Whole words and rare terms rank
   * above common terms, and new messages above old ones.
   *
   * @param upTo the newest message ID to consider, which keeps the pages of a search consistent
   * @param skip the number of hits on earlier pages
   */
  List<Hit> searchByRelevance(List<Criteria> selections, MessageId upTo, int skip, int limit)
      throws IOException;

  /** Returns the messages that resemble the unquoted phrases best, or whose files do. */
  CloseHits searchClose(Criteria criteria, HitQuery.Close close, int limit) throws IOException;

  /** Adds messages that are not indexed yet. */
  void add(Collection<Message> messages) throws IOException;

  /** Returns the messages that are deleted, or whose text differs from the indexed text. */
  List<Message> filterChanged(List<Message> messages) throws IOException;

  /** Reindexes messages, apart from their files, and removes deleted ones. */
  void replace(Collection<Message> messages) throws IOException;

  /** Removes messages and their files. */
  void remove(Collection<Message> messages) throws IOException;

  /** Returns whether a file's text was indexed before the last {@link #refresh}. */
  boolean contains(IndexedFile file) throws IOException;

  /** Adds or replaces a file's text. The memory for that does not depend on its length. */
  void put(IndexedFile file, List<String> passages) throws IOException;

  /** Returns false while writes would use the disk space that is reserved for the database. */
  boolean hasDiskSpace();

  /** Removes all messages of a room. */
  void deleteRoom(RoomId room) throws IOException;

  /** Returns the checkpoints that were stored by the last {@link #commit}. */
  IndexCheckpoints checkpoints() throws IOException;

  /** Makes all writes visible to the next search. Otherwise they appear after a short delay. */
  void refresh() throws IOException;

  /**
   * Commits the pending writes and their checkpoints atomically: both survive a crash, or neither
   * does.
   */
  void commit(IndexCheckpoints checkpoints) throws IOException;

  /**
   * Returns whether the index's files may still contain the words of deleted or edited messages.
   */
  boolean hasDeletions();

  /**
   * Rewrites the files that contain deleted words, in the background if the index is large. The
   * first commit after that deletes the old files.
   */
  void purgeDeletions() throws IOException;

  /**
   * Returns the cause after a write has failed, for example on a full disk. The index can then
   * still be searched, but must be reopened before the next write.
   */
  Optional<Throwable> writeFailure();

  /**
   * Verifies the checksums of the committed files. May run concurrently with writes.
   *
   * @param includeUnchanged also reads the files that were not modified since the previous call
   * @throws DamagedIndexException if a file is missing or corrupt
   */
  void verify(boolean includeUnchanged) throws IOException;

  long messageCount();

  /** Returns the size on disk. */
  long sizeInBytes();

  @Override
  void close() throws IOException;
}
