package io.kodama.core.delivery;

import io.kodama.core.store.ChangePage;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Optional;

/**
 * A message as of one revision of its room.
 *
 * @param reactions the per-user changes of that revision; never votes
 */
public record ChangedMessage(Message message, List<OwnReaction> reactions) {

  /**
   * Reads a room's latest change. Returns empty if that has another revision, or is a vote, which
   * may be anonymous. Blocks.
   */
  public static Optional<ChangedMessage> read(MessageChangeStore store, RoomId room, long rev) {
    ChangePage page = store.listChangesAfter(room, rev - 1, 0, 2);
    if (page.lastRev() != rev || page.messages().size() != 1) {
      return Optional.empty();
    }
    List<OwnReaction> reactions = store.listReactionChanges(room, rev - 1, rev);
    return reactions.stream().anyMatch(one -> one.reaction().equals(OwnReaction.VOTE))
        ? Optional.empty()
        : Optional.of(new ChangedMessage(page.messages().getFirst(), reactions));
  }
}
