package io.kodama.core.store;

import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The messages of all rooms, in their order. */
public interface MessageStore {

  /**
   * Stores a batch in one transaction: drops what was stored before (by room, sender and client id,
   * also twice within the batch), checks membership, gives each room its next {@code seq} values in
   * batch order under the room's row lock, inserts. All or nothing.
   *
   * <p>A sender counts as a member when it is one now, or was one when the draft was accepted: a
   * removal does not unmake what was acked before it.
   *
   * @return one outcome per draft, in order
   * @throws UnstorableException when some draft in it cannot be stored; nothing was
   * @throws StoreUnavailableException when unknown; call again with the same batch
   */
  List<AppendOutcome> append(List<Draft> drafts);

  /**
   * The same, but waits for a room that another transaction holds for some hundredths of a second
   * at most.
   *
   * @throws StoreUnavailableException also when a room was held for longer; nothing was stored
   */
  List<AppendOutcome> appendUnlessHeld(List<Draft> drafts);

  /**
   * A page of a room's history, ascending by {@code seq}. Membership is the caller's to check.
   *
   * @param known the newest message and change that the caller knows of. The page lacks nothing up
   *     to them; of what is newer it may lack the end, as it may come from a standby.
   */
  MessagePage page(RoomId room, PageRange range, int limit, RoomHead known);

  /** The same of some of the room's messages; {@code hasMore} and the limit count those alone. */
  MessagePage page(RoomId room, Selection selection, PageRange range, int limit, RoomHead known);

  /** Where each room stands that exists. */
  Map<RoomId, RoomHead> heads(Collection<RoomId> rooms);

  /** Those of the messages that are stored. */
  Set<MessageKey> stored(Collection<MessageKey> keys);

  /**
   * Whether a text names everybody in a room with more than {@link ChangeRules#MAX_NAMED} others,
   * of which its writer is no admin.
   */
  boolean namesTooMany(RoomId room, UserId writer, String content);

  /**
   * Whether files that a member sent to a room wait there for their message, each of them, and none
   * since before a time.
   */
  boolean haveFiles(RoomId room, UserId sender, List<FileId> files, Instant since);

  /**
   * Reads a contiguous run {@code fromSeq..toSeq}, both included, at most {@code limit} of it,
   * ascending.
   */
  List<Message> run(RoomId room, long fromSeq, long toSeq, int limit);
}
