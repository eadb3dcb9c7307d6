package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kodama.client.frame.Message;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A room as seen by the caller.
 *
 * @param name null for a direct room or a group message
 * @param lastSeq the {@code seq} of the newest message, or 0 if there is none
 * @param readSeq the caller's read position
 * @param role null if the caller is not a member of this public channel
 * @param peer the other user of a direct room, otherwise null
 * @param createdAt null if the server does not report it
 */
public record Room(
    String roomId,
    RoomType roomType,
    @Nullable String name,
    int membersCount,
    long lastSeq,
    long readSeq,
    long unread,
    @Nullable Message lastMessage,
    @Nullable Role role,
    @Nullable User peer,
    @Nullable Instant createdAt) {

  public Room(
      String roomId,
      RoomType roomType,
      @Nullable String name,
      int membersCount,
      long lastSeq,
      long readSeq,
      long unread,
      @Nullable Message lastMessage,
      @Nullable Role role) {
    this(
        roomId,
        roomType,
        name,
        membersCount,
        lastSeq,
        readSeq,
        unread,
        lastMessage,
        role,
        null,
        null);
  }

  /** Returns whether this is a direct message to several users: a group without a name. */
  @JsonIgnore
  public boolean isGroupMessage() {
    return roomType == RoomType.GROUP && name == null;
  }
}
