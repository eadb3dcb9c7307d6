package io.kodama.core.intake;

import io.kodama.model.Attachment;
import io.kodama.model.MessageText;
import io.kodama.model.Refusal;
import java.time.Duration;
import java.time.Instant;

/** What became of a submission. Each entrance answers it by an exhaustive switch. */
public sealed interface Outcome {

  /**
   * The message can no longer be lost.
   *
   * @param timestamp when the server took it, milliseconds
   */
  record Accepted(Instant timestamp) implements Outcome {}

  /** Not known to be kept; the author repeats it with the same client id after so long. */
  record Busy(Duration retryAfter) implements Outcome {}

  /** Its author sends too fast, and may go on after so long. */
  record RateLimited(Duration retryAfter) implements Outcome {}

  /** The same again would fare no better. */
  record Refused(Reason reason) implements Outcome {}

  /** Why a message is not taken. */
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
    TOO_MANY_FILES("a message has at most " + Attachment.MAX_IN_MESSAGE + " files"),
    NAMES_TOO_MANY("only the admins of a room with so many people may name @all"),
    UNSTORABLE("the message cannot be stored");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** The reason as its author reads it. */
    public String text() {
      return text;
    }

    /** The same for what was found after the message had been accepted. */
    public static Reason of(Refusal refusal) {
      return switch (refusal) {
        case NOT_MEMBER -> NOT_MEMBER;
        case UNSTORABLE -> UNSTORABLE;
      };
    }
  }
}
