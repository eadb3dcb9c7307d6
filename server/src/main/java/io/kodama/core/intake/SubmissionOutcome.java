package io.kodama.core.intake;

import io.kodama.core.protocol.RequestInput;
import io.kodama.core.rules.Rule;
import io.kodama.model.Attachment;
import io.kodama.model.DraftRejection;
import io.kodama.model.MessageText;
import io.kodama.model.Poll;
import io.kodama.platform.http.ErrorReason;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a submission. Each entry point maps it to a response with an exhaustive switch.
 */
public sealed interface SubmissionOutcome {

  /** Returns true if clients send the message again by themselves. */
  default boolean isTemporary() {
    return this instanceof Busy || this instanceof RateLimited || this instanceof CheckUnavailable;
  }

  /**
   * The message is durable.
   *
   * @param timestamp when the server accepted it, with millisecond precision
   */
  record Accepted(Instant timestamp) implements SubmissionOutcome {}

  /**
   * The message is not known to be durable. The author retries with the same client id after the
   * delay.
   */
  record Busy(Duration retryAfter) implements SubmissionOutcome {}

  /** The author exceeded the rate limit and may continue after the delay. */
  record RateLimited(Duration retryAfter) implements SubmissionOutcome {}

  /** The room has slow mode, and the author may post there again after the delay. */
  record SlowMode(Duration retryAfter) implements SubmissionOutcome {
    /** Returns the error message shown to the author. */
    public String text() {
      return "%s Try again in %d s."
          .formatted(Rule.SLOW_MODE.text(), Math.ceilDiv(retryAfter.toMillis(), 1000L));
    }
  }

  /** A rule of the room forbids the message. */
  record Forbidden(Rule rule) implements SubmissionOutcome {}

  /** The application's backend has rejected the message, with a reason for the author. */
  record CheckRejected(String reason) implements SubmissionOutcome {}

  /** The application's backend could not check the message. The author may retry. */
  record CheckUnavailable() implements SubmissionOutcome {}

  /** The message is rejected, and a retry would be too. */
  record Rejected(Reason reason) implements SubmissionOutcome {}

  /** The reason for a rejection. */
  enum Reason {
    NOT_MEMBER("You are not a member of this room."),

    UPGRADING(
        "This kind of message is unavailable until all servers are upgraded. Try again later."),

    EMPTY("content must contain visible characters"),
    TOO_LONG(
        "content must have at most "
            + MessageText.MAX_CODE_POINTS
            + " characters, or "
            + MessageText.MAX_OTHER_BYTES
            + " bytes for a note and for message types other than text"),
    NOT_TEXT("content must not contain a NUL character or a lone surrogate"),
    BAD_TYPE("message_type must have 1 to 32 characters from a-z 0-9 _ . -"),
    RESERVED_TYPE("message_type must not be deleted or file, which are reserved for the server"),
    BACKEND_TYPE("Only the application's backend can send or change a message of this type."),
    NO_SUCH_MESSAGE("quote_seq and thread_seq must refer to messages in this room"),
    NO_SUCH_FILE(
        "file_ids must refer to files that you uploaded to this room and have not attached to"
            + " another message"),
    BAD_POLL(
        "A poll must have 2 to "
            + Poll.MAX_OPTIONS
            + " options of 1 to "
            + Poll.MAX_OPTION_CODE_POINTS
            + " characters."),
    TEXT_TYPE_REQUIRED("message_type must be text for a poll or a forward"),
    BAD_NOTE("note requires the message_type text, and cannot be combined with forward or buttons"),
    NOT_FORWARDABLE("forward must refer to a text or file message that you can read"),
    NOT_ASSIGNABLE("request." + RequestInput.ASSIGNEE_REQUIREMENT),
    TOO_MANY_FILES("A message can have at most " + Attachment.MAX_PER_MESSAGE + " files."),
    NAMES_TOO_MANY("Only room admins can mention this many users with @all, @here or a group."),
    UNSTORABLE("The message cannot be stored.");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** Returns the error message shown to the author. */
    public String text() {
      return text;
    }

    /** Returns null if the error code is specific enough. */
    public @Nullable ErrorReason errorReason() {
      return switch (this) {
        case UPGRADING -> ErrorReason.UPGRADING;
        case BACKEND_TYPE -> ErrorReason.MANAGED;
        case NAMES_TOO_MANY -> ErrorReason.MENTION_LIMIT;
        default -> null;
      };
    }

    /** Returns the reason for a rejection that occurred after the message was accepted. */
    public static Reason of(DraftRejection refusal) {
      return switch (refusal) {
        case NOT_MEMBER -> NOT_MEMBER;
        case UNSTORABLE -> UNSTORABLE;
      };
    }
  }
}
