package io.kodama.core.store;

import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageId;
import io.kodama.model.MessageRequest;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Edits, deletions, reactions, votes, confirmations, pins and link previews of sent messages. A
 * message keeps its {@code seq}. Each change assigns it the room's next {@code rev}, under the lock
 * that also assigns {@code seq}. A reader that has a room's messages as of one {@code rev} and
 * applies all later changes ends up with the result of a fresh read.
 */
public interface MessageChangeStore {

  /** A change to a message that a member requests. */
  sealed interface Change {

    /** Returns the new text, or null if the text does not change. */
    default @Nullable String content() {
      return null;
    }

    /** Like {@link #content}, for the current state of the message. */
    default @Nullable String contentFor(Message message) {
      return content();
    }

    /**
     * An edit.
     *
     * @param content empty to keep only the message's files
     * @param rev the revision that the edit is based on; null to skip the check
     */
    record Edit(String content, @Nullable Long rev) implements Change {}

    /**
     * The backend's replacement of {@link MessageExtras#data}, on behalf of any member. It is not
     * an edit, unless the text changes too.
     *
     * @param data null to remove it
     * @param content as in {@link Edit}; null to keep the text
     * @param rev as in {@link Edit}
     */
    record ReplaceData(@Nullable String data, @Nullable String content, @Nullable Long rev)
        implements Change {
      @Override
      public @Nullable String contentFor(Message message) {
        return message.content().equals(content) ? null : content;
      }
    }

    /**
     * A bot's update of its own message. The edit window does not apply.
     *
     * @param content null to keep the text
     * @param buttons replace the current buttons
     * @param source replaces {@link MessageExtras#source}; with one, the text may be {@linkplain
     *     io.kodama.model.MessageText#checkLong long}
     * @param blocks replaces {@link MessageExtras#blocks}
     */
    record BotUpdate(
        @Nullable String content,
        List<Button> buttons,
        @Nullable String source,
        @Nullable String blocks)
        implements Change {
      public BotUpdate(@Nullable String content, List<Button> buttons) {
        this(content, buttons, null, null);
      }
    }

    /**
     * Replaces the placeholder of a streamed answer with the final text, without marking the
     * message as edited. Does nothing once the stream has ended, except that the bot can replace an
     * interrupted text.
     *
     * @param interrupted whether the server ends the stream in place of the bot
     */
    record FinishStream(
        String content,
        List<Button> buttons,
        @Nullable String source,
        @Nullable String blocks,
        boolean interrupted)
        implements Change {}

    record Delete() implements Change {}

    /**
     * Deletes a message of an erased user, unless it is a note that other users have edited. The
     * server requests it.
     */
    record Erase() implements Change {}

    /**
     * A change of a reaction.
     *
     * @param reaction in the canonical form of {@link io.kodama.model.ReactionText}
     * @param on true to add the member's reaction, false to remove it
     */
    record React(String reaction, boolean on) implements Change {}

    record Pin(boolean on) implements Change {}

    /** A change of the member's own vote or confirmation. */
    sealed interface Response extends Change {
      /** Returns {@link OwnReaction#VOTE} or {@link OwnReaction#CONFIRMATION}. */
      String kind();

      /** Returns the new {@link OwnReaction#choices}. */
      int choices();

      /** Returns the text that the member responds to, or null to respond to any text. */
      @Nullable String seenContent();
    }

    /**
     * Replaces the member's vote.
     *
     * @param options indexes from 0; empty to withdraw the vote
     */
    record Vote(Set<Integer> options, @Nullable String seenContent, Credential credential)
        implements Response {

      /** An imported vote. */
      public Vote(Set<Integer> options) {
        this(options, null, Credential.NONE);
      }

      @Override
      public String kind() {
        return OwnReaction.VOTE;
      }

      @Override
      public int choices() {
        return options.stream().mapToInt(index -> 1 << index).sum();
      }
    }

    record Confirm(boolean on, @Nullable String seenContent) implements Response {

      public Confirm(boolean on) {
        this(on, null);
      }

      @Override
      public String kind() {
        return OwnReaction.CONFIRMATION;
      }

      @Override
      public int choices() {
        return on ? 1 : 0;
      }
    }

    record ClosePoll() implements Change {}

    /** Creates or reassigns a task or an approval. The caller has checked the assignees. */
    record SetRequest(MessageRequest request) implements Change {}

    record RemoveRequest() implements Change {}

    /**
     * @param status a response, or {@code OPEN} to withdraw the response to a task
     * @param seenContent the text that an approver decides on
     */
    record RespondToRequest(MessageRequest.Status status, @Nullable String seenContent)
        implements Change {}

    /**
     * Returns a user's open part of a request to the requester. The server requests it, so no
     * rights are checked.
     */
    record ReturnRequest() implements Change {}

    /** Turns the member's own message into a shared note. */
    record ShareAsNote() implements Change {}

    /**
     * Removes a deleted user from the voters that a poll lists, and keeps the totals. The server
     * requests it, so no rights are checked.
     */
    record EraseVoter() implements Change {}

    /**
     * Sets the link previews, unless the content is no longer {@code forContent} or the author has
     * removed them. The server requests it, so no rights are checked.
     */
    record SetLinks(String forContent, List<MessageExtras.Link> links) implements Change {}

    /**
     * Replaces the blocks, unless they are no longer {@code previous}. The server requests it, so
     * no rights are checked.
     */
    record SetBlocks(@Nullable String previous, @Nullable String blocks) implements Change {}

    /** Removes the link previews permanently. */
    record RemoveLinks() implements Change {}

    /**
     * Replaces the metadata of one of the message's files. The server requests it, so no rights are
     * checked.
     */
    record UpdateFile(Attachment file) implements Change {}
  }

  /**
   * A request to change one message.
   *
   * @param isModerator whether the member may delete other users' messages and end their polls and
   *     requests
   * @param mayAddMentions false if an edit must not notify the room, because the member may not
   *     post there
   * @param notBefore messages older than this can no longer be edited
   * @param expectedId the ID that the message must have; null to skip the check
   */
  record ChangeRequest(
      RoomId roomId,
      long seq,
      UserId userId,
      Change change,
      boolean isModerator,
      boolean mayAddMentions,
      Instant notBefore,
      Instant now,
      @Nullable MessageId expectedId) {
    /** Creates an unconditional request that may add mentions. */
    public ChangeRequest(
        RoomId roomId,
        long seq,
        UserId userId,
        Change change,
        boolean isModerator,
        Instant notBefore,
        Instant now) {
      this(roomId, seq, userId, change, isModerator, true, notBefore, now, null);
    }
  }

  /** The result of a request. */
  sealed interface Outcome {

    /** The message is in the requested state, whether or not this request changed it. */
    record Done(Message message) implements Outcome {}

    record Rejected(RejectionReason reason) implements Outcome {}

    /** The message was changed concurrently. Holds its current state. */
    record Conflict(Message message) implements Outcome {}
  }

  /** The reason why a change is rejected. */
  enum RejectionReason {
    /** The room has no such message. */
    NO_MESSAGE,
    /** The message belongs to another user. */
    NOT_ALLOWED,
    /** The message records a call and cannot be edited. */
    CALL_SUMMARY,
    /** The edit window has expired. */
    TOO_LATE,
    /** The new content exceeds the length limit of the message's type. */
    TOO_LONG,
    /** The new text is blank and the message has no files. */
    BLANK,
    /** The new text mentions all members of a large room, which only room admins may do. */
    NAMES_TOO_MANY,
    DELETED,
    /** The change would alter what members have voted on or confirmed. */
    HAS_RESPONSES,
    /** The member responds to a text that has been edited since. */
    TEXT_CHANGED,
    /** The credential may not replace the member's anonymous vote. */
    ALREADY_VOTED,
    NO_POLL,
    POLL_CLOSED,
    /** An option does not exist, or the poll allows only one. */
    BAD_VOTE,
    /** The member is neither the author of the poll nor a room admin. */
    CANNOT_CLOSE,
    /** The message does not ask for confirmation, or the member is its author. */
    CANNOT_CONFIRM,
    /** The message is already a poll, a note or another kind of request, or cannot become one. */
    OTHER_KIND,
    NOT_REQUESTER,
    NOT_ASSIGNEE,
    /** The response does not exist for this kind of request. */
    BAD_RESPONSE,
    /** The change would alter or bypass an approver's decision. */
    DECIDED,
    /** The member may not post in the room, and so may not edit the notes of others. */
    NOTE_READ_ONLY,
    NOTE_TOO_LONG,
    /** The edit of a note does not state the revision that it is based on. */
    REV_REQUIRED,
    /** The message already has {@link MessageChangeRules#MAX_REACTIONS} distinct reactions. */
    TOO_MANY_REACTIONS,
    /** The room already has {@link MessageChangeRules#MAX_PINS} pinned messages. */
    TOO_MANY_PINS
  }

  /**
   * Applies changes in order, in one transaction.
   *
   * @return one outcome per change
   * @throws StoreUnavailableException if the outcome is unknown; the call can be retried
   */
  List<Outcome> apply(List<ChangeRequest> changes);

  /**
   * Applies one change. If it changes the message, the work for that message runs in the same
   * transaction.
   */
  Outcome apply(ChangeRequest change, Function<Message, Database.Work<?>> work);

  /**
   * Returns the current state of the messages that changed after a {@code rev}, ascending by {@code
   * rev}.
   *
   * @param minSeq excludes older messages
   * @return an empty page if the room does not exist
   */
  ChangePage listChangesAfter(RoomId room, long rev, long minSeq, int limit);

  /**
   * Returns the messages that have changed after a {@code rev}, up to a later version or beyond.
   *
   * @return empty if there are more than {@code limit}, or if they cannot be determined cheaply
   */
  Optional<List<Long>> listChangedSeqs(
      RoomId room, long afterRev, RoomStore.RoomVersion upTo, int limit);

  /** Returns the per-user reaction changes after one {@code rev}, up to and including another. */
  List<OwnReaction> listReactionChanges(RoomId room, long afterRev, long toRev);

  /**
   * One user's reaction, vote or confirmation.
   *
   * @param reaction a reaction, which never contains a slash, or one of the constants
   * @param choices 0 if it was removed; otherwise 1, or for a vote the choices as in {@link Poll}
   */
  record OwnReaction(long seq, String reaction, UserId userId, int choices, VoteOrigin origin) {
    public static final String VOTE = "/vote";
    public static final String CONFIRMATION = "/confirmation";

    public OwnReaction(long seq, String reaction, UserId userId, boolean on) {
      this(seq, reaction, userId, on ? 1 : 0);
    }

    public OwnReaction(long seq, String reaction, UserId userId, int choices) {
      this(seq, reaction, userId, choices, VoteOrigin.UNKNOWN);
    }

    /** Returns false for an anonymous vote that this credential of its user may not see. */
    public boolean isVisibleTo(Viewer viewer, Message message) {
      return !reaction.equals(VOTE)
          || !message.extras().hasAnonymousPoll()
          || origin.isVisibleTo(viewer.credential());
    }

    public boolean on() {
      return choices != 0;
    }

    /** Returns the indexes of a vote's options. */
    public List<Integer> options() {
      return IntStream.range(0, Poll.MAX_OPTIONS)
          .filter(i -> Poll.isChosen(choices, i))
          .boxed()
          .toList();
    }

    /** Sets {@code mine} from one user's vote and confirmation of a message. Later entries win. */
    public static Message markResponses(Message message, List<OwnReaction> own) {
      MessageExtras extras = message.extras();
      for (OwnReaction one : own) {
        if (extras.poll() != null && one.reaction.equals(VOTE)) {
          extras = extras.withPoll(extras.poll().withMine(one.choices));
        } else if (extras.confirmations() != null && one.reaction.equals(CONFIRMATION)) {
          extras =
              extras.withConfirmations(
                  new MessageExtras.Confirmations(extras.confirmations().count(), one.on()));
        }
      }
      return message.with(extras);
    }
  }

  /** Returns the confirmations and the votes that are not anonymous, oldest first. */
  List<OwnReaction> listPublicResponses(RoomId room, List<Message> messages);

  /**
   * Returns the current per-user reactions to messages of a room. Messages without reactions are
   * not queried. The result includes anonymous votes: check {@link OwnReaction#isVisibleTo}.
   */
  List<OwnReaction> listReactions(RoomId room, List<Message> messages);

  /**
   * Returns the messages with the reader's own reactions, votes and confirmations marked, and with
   * the reader's keys in the paths of images.
   */
  List<Message> withOwnReactions(Viewer reader, List<Message> messages);

  /** Returns the {@code seq} of a room's pinned messages, most recently pinned first. */
  List<Long> listPinned(RoomId room);

  /**
   * Reads those messages lazily, in the same order. Omits any that are unpinned in the meantime.
   */
  default Iterable<ReadBudget.Batch<Long, List<Message>>> readPinned(
      RoomId room, MessageFields fields) {
    return readPinned(room, listPinned(room), fields);
  }

  /** Reads the messages that {@link #listPinned} has returned. */
  Iterable<ReadBudget.Batch<Long, List<Message>>> readPinned(
      RoomId room, List<Long> pinned, MessageFields fields);

  /**
   * Lists the users who reacted to a message, most recent first.
   *
   * @param cursor the cursor from the previous page, or null
   */
  Slice<UserId> listReactors(
      RoomId room, long seq, String reaction, @Nullable String cursor, int limit);
}
