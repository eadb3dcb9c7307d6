package io.kodama.core.store;

import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A membership change or rename in a room.
 *
 * @param number increases with each event of the room
 * @param afterSeq the room's newest message at the time; 0 if there was none
 * @param userId the user who joined, left or renamed the room
 * @param byUserId the user who added or removed that user; null if that user acted alone
 * @param name the room's new name; null unless it was renamed
 */
public record RoomEvent(
    long number,
    long afterSeq,
    Kind kind,
    UserId userId,
    @Nullable UserId byUserId,
    @Nullable String name,
    Instant timestamp) {

  /** The number of most recent events that are retained per room. */
  public static final int MAX_RETAINED = 500;

  public enum Kind {
    JOINED,
    LEFT,
    RENAMED
  }
}
