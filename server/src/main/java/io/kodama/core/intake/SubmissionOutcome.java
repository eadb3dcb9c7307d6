package io.kodama.core.intake;

import io.kodama.model.Attachment;
import io.kodama.model.DraftRejection;
import io.kodama.model.MessageText;
import java.time.Duration;
import java.time.Instant;

/**
 * The outcome of a submission. Each entry point maps it to a response with an exhaustive switch.
 */
public sealed interface SubmissionOutcome {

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

  /** The message is rejected, and a retry would be too. */
  record Rejected(Reason reason) implements SubmissionOutcome {}

  /** The reason for a rejection. */
  enum Reason {
    NOT_MEMBER("not a member of this room"),
    ARCHIVED("the room is archived: it can be read, but nobody writes in it"),
    EMPTY("content is empty or shows nothing"),
    TOO_LONG(
        "content has at most "
            + MessageText.MAX_CODE_POINTS
            + " characters, of other types than text "
            + MessageText.MAX_OTHER_BYTES
            + " bytes"),
    NOT_TEXT("content holds a NUL character or a lone surrogate"),
    BAD_TYPE("message_type must be 1 to 32 of a-z 0-9 _ . -"),
    RESERVED_TYPE("message_type deleted and file are the server's own"),
    NO_SUCH_MESSAGE("quote_seq and thread_seq must be messages of this room"),
    NO_SUCH_FILE("file_ids must be files that you sent to this room, for no other message"),
    TOO_MANY_FILES("a message has at most " + Attachment.MAX_PER_MESSAGE + " files"),
    NAMES_TOO_MANY("only the admins of a room with so many people may name @all"),
    UNSTORABLE("the message cannot be stored");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** Returns the error message shown to the author. */
    public String text() {
      return text;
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
