package io.kodama.core.store;

import io.kodama.model.Draft;
import io.kodama.model.Message;

/** The result for one draft of a committed batch. */
public sealed interface AppendOutcome {

  /**
   * The draft was stored as a new message.
   *
   * @param rev the room's latest revision that it caused; 0 for none
   */
  record Stored(Message message, long rev) implements AppendOutcome {

    /** For a message that changed no other message. */
    public Stored(Message message) {
      this(message, 0);
    }
  }

  /** The draft was stored earlier. Holds that message with its original {@code seq}. */
  record Duplicate(Message message) implements AppendOutcome {}

  /** The sender is not a member of the room, or the room does not exist. */
  record NotMember(Draft draft) implements AppendOutcome {}
}
