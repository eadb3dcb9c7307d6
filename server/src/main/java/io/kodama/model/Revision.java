package io.kodama.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What became of a message after it was sent. Its text is in the message itself: who reads a
 * message reads its present state.
 *
 * @param rev the room's {@code rev} that the last change gave it; 0 when there was none. Of two
 *     states of a message the one with the higher {@code rev} holds
 * @param reactions in the order of their first use
 * @param replies null for a message that begins no thread
 */
public record Revision(
    long rev,
    @Nullable Instant editedAt,
    @Nullable Instant pinnedAt,
    List<Reaction> reactions,
    @Nullable Replies replies) {

  /** Of a message that nobody changed. */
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

  Revision withReplies(@Nullable Replies newReplies) {
    return new Revision(rev, editedAt, pinnedAt, reactions, newReplies);
  }

  /** The thread that a deleted message began stays. */
  Revision deleted() {
    return new Revision(rev, null, null, List.of(), replies);
  }
}
