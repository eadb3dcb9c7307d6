package io.kodama.core.store;

import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a room besides its messages.
 *
 * @param number grows with each event of the room
 * @param afterSeq the room's newest message when it happened; 0 when there was none
 * @param userId who joined, left or named the room
 * @param byUserId who added or removed them; null when they did it themselves
 * @param name the room's from then on; null unless it was renamed
 */
public record RoomEvent(
    long number,
    long afterSeq,
    Kind kind,
    UserId userId,
    @Nullable UserId byUserId,
    @Nullable String name,
    Instant timestamp) {

  /** How many are kept of each room, the newest. */
  public static final int KEPT = 500;

  public enum Kind {
    JOINED,
    LEFT,
    RENAMED
  }
}
