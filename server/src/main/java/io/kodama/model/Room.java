package io.kodama.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A room.
 *
 * @param name null for a direct room or a group message
 * @param lastSeq the {@code seq} of its newest message, or 0 if it has none
 * @param lastRev the {@code rev} of the newest message change, or 0 if there was none
 * @param archived whether it is read-only
 * @param slowModeSeconds the minimum time between a member's messages, or 0
 * @param topic empty if it has none
 * @param membersManage whether members may pin messages, set the topic and add users
 * @param managed whether only the backend of an application changes it. It never changes.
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
    int slowModeSeconds,
    String topic,
    PostsFrom postsFrom,
    boolean membersManage,
    boolean managed) {

  /** In code points. */
  public static final int MAX_TOPIC_LENGTH = 250;

  /** Creates a room with the default settings. */
  public Room(
      RoomId roomId,
      RoomType type,
      @Nullable String name,
      int membersCount,
      long lastSeq,
      long lastRev,
      Instant createdAt) {
    this(
        roomId,
        type,
        name,
        membersCount,
        lastSeq,
        lastRev,
        createdAt,
        false,
        0,
        "",
        PostsFrom.MEMBERS,
        false,
        false);
  }

  /**
   * Returns whether this is a direct message to several users. See docs/reference/room-rules.md.
   */
  public boolean isGroupMessage() {
    return type == RoomType.GROUP && name == null;
  }
}
