package io.kodama.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A room.
 *
 * @param name null for a direct room
 * @param lastSeq the {@code seq} of its newest message, or 0 if it has none
 * @param lastRev the {@code rev} of the newest message change, or 0 if there was none
 * @param archived whether it is read-only
 * @param slowModeSeconds the minimum time between a member's messages, or 0
 */
public record Room(
    RoomId roomId,
    RoomType type,
    @Nullable String name,
    int membersCount,
    long lastSeq,
    long lastRev,
    Instant createdAt,
    boolean archived,
    int slowModeSeconds) {

  /** Creates a room that is not archived and has no slow mode. */
  public Room(
      RoomId roomId,
      RoomType type,
      @Nullable String name,
      int membersCount,
      long lastSeq,
      long lastRev,
      Instant createdAt) {
    this(roomId, type, name, membersCount, lastSeq, lastRev, createdAt, false, 0);
  }
}
