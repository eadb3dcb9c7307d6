package io.kodama.core.store;

import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.Set;

/** The result for one draft of a committed batch. */
public sealed interface AppendOutcome {

  /**
   * The draft was stored as a new message.
   *
   * @param rev the room's latest revision that it caused; 0 for none
   * @param threadFollowers the room members who follow its thread; empty unless it is a reply. For
   *     a large thread, it can include former members.
   */
  record Stored(Message message, long rev, Set<UserId> threadFollowers) implements AppendOutcome {

    /** For a message that changed no other message. */
    public Stored(Message message) {
      this(message, 0, Set.of());
    }
  }

  /**
   * The draft was stored earlier. Holds that message with its original {@code seq}.
   *
   * @param threadFollowers as in {@link Stored}, but may be empty if the original is in the same
   *     batch
   */
  record Duplicate(Message message, Set<UserId> threadFollowers) implements AppendOutcome {

    /** For a message without followers to notify. */
    public Duplicate(Message message) {
      this(message, Set.of());
    }
  }

  /** The sender is not a member of the room, or the room does not exist. */
  record NotMember(Draft draft) implements AppendOutcome {}
}
