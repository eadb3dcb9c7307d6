package io.kodama.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A room.
 *
 * @param name null for a direct room
 * @param lastSeq the {@code seq} of its newest message; 0 when it has none
 * @param lastRev the {@code rev} of the newest change of a message; 0 when there was none
 * @param archived whether it is only there to be read
 */
public record Room(
    RoomId roomId,
    RoomType type,
    @Nullable String name,
    int membersCount,
    long lastSeq,
    long lastRev,
    Instant createdAt,
    boolean archived) {

  /** One in which people write. */
  public Room(
      RoomId roomId,
      RoomType type,
      @Nullable String name,
      int membersCount,
      long lastSeq,
      long lastRev,
      Instant createdAt) {
    this(roomId, type, name, membersCount, lastSeq, lastRev, createdAt, false);
  }
}
