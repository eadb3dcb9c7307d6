package io.kodama.feature.search.index;

import io.kodama.feature.search.index.SearchQuery.Kind;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where words are, in this server's own index. It may be behind the store and still hold what was
 * changed or deleted since: whoever asks looks at the messages themselves.
 *
 * <p>One thread writes; any thread asks. Both block on the disk.
 */
public interface SearchIndex extends AutoCloseable {

  /** Where a message stands that may be meant. */
  record Hit(RoomId roomId, long seq, MessageId messageId) {}

  /**
   * Which messages are looked for.
   *
   * @param rooms in which of them alone
   * @param without what they must not say; those that say it are left out as far as it is known
   * @param from who wrote them, one of these; null: anybody
   * @param notFrom who did not
   * @param start null: from the beginning
   * @param end null: to the end
   */
  record Selection(
      Set<RoomId> rooms,
      List<Phrase> phrases,
      List<Phrase> without,
      @Nullable Set<UserId> from,
      Set<UserId> notFrom,
      @Nullable Instant start,
      @Nullable Instant end,
      Set<Kind> has,
      Set<Kind> hasNot) {

    /** Returns whether a message passes the filters. Phrases are not checked. */
    public boolean admits(Message message) {
      Set<Kind> kinds = has.isEmpty() && hasNot.isEmpty() ? Set.of() : Kind.of(message);
      return rooms.contains(message.roomId())
          && (from == null || from.contains(message.userId()))
          && !notFrom.contains(message.userId())
          && (start == null || !message.timestamp().isBefore(start))
          && (end == null || message.timestamp().isBefore(end))
          && kinds.containsAll(has)
          && Collections.disjoint(kinds, hasNot);
    }
  }

  /**
   * Returns the candidates for any of the selections, newest first.
   *
   * @param before only older ones
   */
  List<Hit> newest(List<Selection> selections, MessageId before, int limit) throws IOException;

  /**
   * The best of the newest, best first: what stands as a word of its own, and what is rare, comes
   * before what is common, and new before old.
   *
   * @param upTo no newer ones, so that pages of one search go together
   * @param skip how many were on the pages before
   */
  List<Hit> best(List<Selection> selections, MessageId upTo, int skip, int limit)
      throws IOException;

  /** Adds messages that it has not. */
  void add(Collection<Message> messages) throws IOException;

  /** Has messages that changed as they are now; deleted ones no more. */
  void replace(Collection<Message> messages) throws IOException;

  /** Forgets all of a room. */
  void forget(RoomId room) throws IOException;

  /** How far each room is in it, as written with the last {@link #commit}. */
  Places places() throws IOException;

  /** Keeps what was written, together with how far that is: both survive a crash, or neither. */
  void commit(Places places) throws IOException;

  /** False once a write has failed, as on a full disk: then it is to be closed and opened anew. */
  boolean isOpen();

  long messages();

  /** What it takes on the disk. */
  long bytes();

  @Override
  void close() throws IOException;
}
