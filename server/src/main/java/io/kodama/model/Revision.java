package io.kodama.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes made to a message after it was sent. Edited text is in the message itself, which
 * always has its current state.
 *
 * @param rev the room's {@code rev} at the last change, or 0 if there was none. Of two states of a
 *     message, the one with the higher {@code rev} wins.
 * @param reactions in order of first use
 * @param replies null if the message is not a thread root
 */
public record Revision(
    long rev,
    @Nullable Instant editedAt,
    @Nullable Instant pinnedAt,
    List<Reaction> reactions,
    @Nullable ThreadSummary replies) {

  /** The revision of an unchanged message. */
  public static final Revision NONE = new Revision(0, null, null, List.of(), null);

  Revision withRev(long newRev) {
    return new Revision(newRev, editedAt, pinnedAt, reactions, replies);
  }

  Revision edited(Instant at) {
    return new Revision(rev, at, pinnedAt, reactions, replies);
  }

  Revision pinned(@Nullable Instant at) {
    return new Revision(rev, editedAt, at, reactions, replies);
  }

  Revision withReactions(List<Reaction> newReactions) {
    return new Revision(rev, editedAt, pinnedAt, newReactions, replies);
  }

  Revision withReplies(@Nullable ThreadSummary newReplies) {
    return new Revision(rev, editedAt, pinnedAt, reactions, newReplies);
  }

  /** The thread of a deleted root message is kept. */
  Revision deleted() {
    return new Revision(rev, null, null, List.of(), replies);
  }
}
