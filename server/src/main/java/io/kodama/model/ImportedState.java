package io.kodama.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened to an imported message in its source system. It is stored with the message, in one
 * write.
 *
 * @param mentions found by the importer, because the store resolves only the names of members
 * @param areMentionsExact whether to keep these mentions even if the store finds more
 * @param editedAt the time of the last edit; null if there was none
 * @param reactions oldest first
 */
public record ImportedState(
    List<Mention> mentions,
    boolean areMentionsExact,
    @Nullable Instant editedAt,
    List<UserReaction> reactions) {

  /** The state of a message that was never changed, and whose mentions the store resolves. */
  public static final ImportedState UNCHANGED =
      new ImportedState(List.of(), false, null, List.of());

  /** One user's reaction. */
  public record UserReaction(UserId user, String reaction) {}

  /** Returns whether the source system adds nothing to the message. */
  public boolean isEmpty() {
    return mentions.isEmpty() && editedAt == null && reactions.isEmpty();
  }
}
