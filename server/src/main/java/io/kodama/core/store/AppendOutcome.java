package io.kodama.core.store;

import io.kodama.model.Draft;
import io.kodama.model.Message;

/** What became of one draft of a committed batch. */
public sealed interface AppendOutcome {

  /**
   * It is now a message.
   *
   * @param rev the newest change of its room that came of it; 0 for none
   */
  record Stored(Message message, long rev) implements AppendOutcome {

    /** It changed no other message. */
    public Stored(Message message) {
      this(message, 0);
    }
  }

  /** It was a message already; this is that message, with the {@code seq} it got then. */
  record Duplicate(Message message) implements AppendOutcome {}

  /** The sender is not a member of the room, or there is no such room. */
  record NotMember(Draft draft) implements AppendOutcome {}
}
