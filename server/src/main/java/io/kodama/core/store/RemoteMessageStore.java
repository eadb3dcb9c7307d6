package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.StoreUnavailableException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * An external store for messages and their changes, for installations with too many messages for
 * the main database.
 *
 * <p>The database decides which messages exist: it locks the room, assigns the next {@code seq} and
 * commits the room's new head only after the messages are durable here. An entry above a room's
 * head is therefore an uncommitted write, which the next write replaces. A message is also changed
 * in the database, under the same lock, and is moved back here afterwards. While it has a row in
 * the database, that row takes precedence.
 *
 * <p>A writer that fails to commit erases its entries soon afterwards. If the process crashes
 * first, or its write arrives even later, the entries remain until the room's next messages
 * overwrite them. That does not take long, because the drafts are retried until they are stored and
 * then occupy the same number of positions.
 *
 * <p>Thread-safe. Calls block, and are interrupted when the caller's deadline passes. A call that
 * cannot be completed throws {@link StoreUnavailableException}; the outcome of a write is then
 * unknown, and the write may be retried.
 */
public interface RemoteMessageStore extends AutoCloseable {

  /**
   * Writes messages at their positions and returns when they are durable. Of two writes to one
   * position, the one with the greater number wins entirely, regardless of arrival order.
   *
   * @param writeNumber greater than that of any earlier write to these rooms
   * @param reactions the reactions of the messages that have any
   */
  void put(
      long writeNumber,
      List<Message> messages,
      Map<MessagePosition, List<MemberReaction>> reactions);

  /** Writes messages that have no reactions. */
  default void put(long writeNumber, List<Message> messages) {
    put(writeNumber, messages, Map.of());
  }

  /** Reads the entries in an inclusive range of a room, in ascending order. */
  List<Message> readRange(RoomId room, long fromSeq, long toSeq);

  /** Reads the entries at these positions, in any order. */
  List<Message> readAt(Collection<MessagePosition> positions);

  /** Returns the reactions as they were written, for each position that holds a message. */
  Map<MessagePosition, List<MemberReaction>> readReactions(Collection<MessagePosition> positions);

  /** The {@code rev} that a message had when it was written. It may have a greater one by now. */
  record ChangeEntry(long rev, long seq) {}

  /**
   * Returns all writes with a {@code rev} after one revision, up to and including another, in
   * ascending order.
   */
  List<ChangeEntry> readChanges(RoomId room, long afterRev, long toRev);

  /**
   * Finds the messages with these keys, in any order.
   *
   * @param ends the last {@code seq} of each room; entries above it are ignored
   */
  List<Message> find(Collection<MessageKey> keys, Map<RoomId, Long> ends);

  /**
   * Erases the content at positions for which the database has a row. The sender and the client ID
   * remain.
   *
   * @param writeNumber as in {@link #put}
   */
  void erase(long writeNumber, Collection<MessagePosition> positions);

  /**
   * Deletes all data of a deleted room.
   *
   * @param writeNumber as in {@link #put}
   * @param end the room's last position
   */
  void deleteRoom(long writeNumber, RoomId room, RoomHead end);

  @Override
  void close();
}
