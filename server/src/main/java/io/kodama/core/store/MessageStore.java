package io.kodama.core.store;

import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ordered messages of all rooms.
 *
 * <p>Reads of large messages return fewer than their limit, but at least one: see {@link
 * io.kodama.platform.db.ReadBudget}. Pages have {@link MessageFields#CLIENT} unless the caller
 * chooses the fields.
 */
public interface MessageStore {

  /**
   * Stores a batch atomically. Drops duplicates (by room, sender and client ID, also within the
   * batch), checks membership, assigns each room's next {@code seq} values in batch order under the
   * room's row lock, and inserts the messages.
   *
   * <p>A sender counts as a member if it is one now or was one when the draft was accepted, so a
   * removal does not undo messages that were already acked.
   *
   * @return one outcome per draft, in order
   * @throws UnstorableException if a draft cannot be stored; nothing was stored
   * @throws StoreUnavailableException if the outcome is unknown; retry with the same batch
   */
  List<AppendOutcome> append(List<Draft> drafts);

  /**
   * Like {@link #append}, but waits at most a few hundredths of a second for a room that another
   * transaction has locked.
   *
   * @throws StoreUnavailableException also if a room was locked for longer; nothing was stored
   */
  List<AppendOutcome> appendUnlessLocked(List<Draft> drafts);

  /**
   * Returns a page of a room's history, ascending by {@code seq}. The caller must check membership.
   *
   * @param known the newest message and change that the caller knows of. The page is complete up to
   *     them. It may come from a standby, so the end of anything newer may be missing.
   */
  MessagePage readPage(RoomId room, PageRange range, int limit, RoomHead known);

  /**
   * Returns a page with the given fields.
   *
   * @param selection null for all messages; {@code hasMore} and the limit count only selected ones
   */
  MessagePage readPage(
      RoomId room,
      @Nullable MessageSelection selection,
      PageRange range,
      int limit,
      RoomHead known,
      MessageFields fields);

  /** Returns the latest position of each of these rooms that exists. */
  Map<RoomId, RoomHead> findHeads(Collection<RoomId> rooms);

  /** Returns the given keys whose messages are stored. */
  Set<MessageKey> findStoredKeys(Collection<MessageKey> keys);

  /** Returns the current state of the stored messages that have these keys, in any order. */
  List<Message> findStored(Collection<MessageKey> keys);

  /**
   * Returns whether a text mentions all members of a room that has more than {@link
   * MessageChangeRules#MAX_MENTIONED_USERS} other members and of which the author is not an admin.
   */
  boolean exceedsMentionLimit(RoomId room, UserId author, String content);

  /**
   * Returns whether all of these files were uploaded to the room by the member, no earlier than the
   * given time, and are still unattached.
   */
  boolean areFilesAttachable(RoomId room, UserId sender, List<FileId> files, Instant since);

  /** Returns whether all of these distinct users are active members of the room, and no bots. */
  boolean areAssignable(RoomId room, List<UserId> users);

  /**
   * Reads up to {@code limit} messages of the inclusive range {@code fromSeq..toSeq}, in ascending
   * order and with all fields. Only an empty result means that the range has no more messages.
   */
  List<Message> readRange(RoomId room, long fromSeq, long toSeq, int limit);

  /** Reads one message with all fields, also if it is deleted. */
  default Optional<Message> find(RoomId room, long seq) {
    return seq < 1 ? Optional.empty() : readRange(room, seq, seq, 1).stream().findFirst();
  }

  /** Returns a copy of a text or file message, if the reader is a member of its room. */
  Optional<MessageExtras.Forwarded> readForForward(UserId reader, RoomId room, long seq);

  /**
   * Records a forward that the ingest log has confirmed, and keeps its source's files until it is
   * stored, for at most two days. Idempotent.
   */
  void recordQueuedForward(MessageKey forward, List<FileId> sourceFiles);

  /** Returns true for a recorded forward. The record is deleted soon after it is stored. */
  boolean isQueuedForward(MessageKey message);
}
