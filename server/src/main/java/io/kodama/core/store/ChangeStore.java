package io.kodama.core.store;

import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of messages after they were sent. A message keeps its place; each change of one
 * gives it the room's next {@code rev}, under the lock that also gives {@code seq}. Who holds the
 * messages of a room as they were at one {@code rev}, and takes all changes after it, has what a
 * fresh read gives.
 */
public interface ChangeStore {

  /** Something that a member wants changed of a message. */
  sealed interface Change {

    /** The text that it has then; null where that stays. */
    default @Nullable String content() {
      return null;
    }

    /**
     * @param content empty to leave nothing but the message's files
     * @param rev the state that was edited; null: whatever it is
     */
    record Edit(String content, @Nullable Long rev) implements Change {}

    /**
     * What a program has a message of its own be after somebody pressed a button.
     *
     * @param content null: as it is
     * @param buttons in the place of those that it has
     */
    record Answer(@Nullable String content, List<Button> buttons) implements Change {}

    record Delete() implements Change {}

    /**
     * @param reaction as {@link io.kodama.model.ReactionText} writes it
     * @param on whether to add the member's reaction or to take it away
     */
    record React(String reaction, boolean on) implements Change {}

    record Pin(boolean on) implements Change {}
  }

  /**
   * A change of one message.
   *
   * @param moderates whether the member may delete what others wrote
   * @param notBefore older messages cannot be edited any more
   */
  record Wanted(
      RoomId roomId,
      long seq,
      UserId userId,
      Change change,
      boolean moderates,
      Instant notBefore,
      Instant now) {}

  /** What became of it. */
  sealed interface Outcome {

    /** The message is as it was wanted, by this change or already. */
    record Done(Message message) implements Outcome {}

    record Refused(Refusal refusal) implements Outcome {}

    /** Somebody changed it since; this is its state. */
    record ChangedSince(Message message) implements Outcome {}
  }

  /** Why a message stays as it is. */
  enum Refusal {
    /** The room has no such message. */
    NO_MESSAGE,
    /** It is somebody else's. */
    NOT_ALLOWED,
    /** The time in which it could be edited is over. */
    TOO_LATE,
    /** The new content is longer than the message's type may have it. */
    TOO_LONG,
    /** The new text shows nothing, and there are no files. */
    BLANK,
    /** The new text names everybody, and they are many: that is for the room's admins. */
    NAMES_TOO_MANY,
    DELETED,
    /** It has {@link ChangeRules#MAX_REACTIONS} different reactions. */
    TOO_MANY_REACTIONS,
    /** The room has {@link ChangeRules#MAX_PINS} pinned messages. */
    TOO_MANY_PINS
  }

  /**
   * Changes messages, in this order and in one transaction.
   *
   * @return one outcome for each
   * @throws StoreUnavailableException when it is not known whether anything was changed; call again
   */
  List<Outcome> apply(List<Wanted> changes);

  /**
   * Messages that were changed after a {@code rev}, ascending by {@code rev}, as they are now.
   *
   * @param minSeq leaves out older messages
   * @return empty when the room is gone
   */
  ChangePage after(RoomId room, long rev, long minSeq, int limit);

  /** Whose own reactions were changed after one {@code rev}, up to another. */
  List<OwnReaction> ownReactions(RoomId room, long afterRev, long toRev);

  /**
   * @param on whether it was added last, or taken away
   */
  record OwnReaction(long seq, String reaction, UserId userId, boolean on) {}

  /** Who reacted to messages of a room, as it is now; those without reactions cost nothing. */
  List<OwnReaction> reactionsTo(RoomId room, List<Message> messages);

  /** Messages as one reader sees them, who learns which reactions are their own. */
  List<Message> seenBy(UserId reader, List<Message> messages);

  /** The pinned messages of a room, pinned last first. */
  List<Message> pinned(RoomId room);

  /**
   * Who reacted to a message, the last first.
   *
   * @param cursor of the page before, or null
   */
  Slice<UserId> reactors(
      RoomId room, long seq, String reaction, @Nullable String cursor, int limit);
}
