package io.kodama.client.frame;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A frame that the server sends over the WebSocket. Later releases add frame types, so a {@code
 * switch} needs a {@code default}.
 */
public sealed interface ServerFrame {

  /**
   * @param heartbeatMs the idle time in either direction after which a ping is sent; the connection
   *     closes after twice this time
   * @param maxContent the maximum content length in code points
   * @param rooms the user's 1,000 most recently active rooms
   * @param moreRooms whether there are more rooms, available from {@code GET /rooms}
   */
  record Welcome(
      String userId,
      String deviceId,
      String sessionId,
      String serverId,
      long heartbeatMs,
      int maxContent,
      List<RoomPosition> rooms,
      boolean moreRooms)
      implements ServerFrame {}

  /** A room's last sequence number and the user's read position. */
  record RoomPosition(String roomId, long lastSeq, long readSeq) {}

  /** Confirms that a message is durable. */
  record Ack(String clientId, @Nullable Instant timestamp) implements ServerFrame {}

  /** A page of history, in ascending {@code seq} order. */
  record SyncPage(String roomId, List<Message> messages, boolean hasMore) implements ServerFrame {}

  /** A new live message. */
  record Live(Message message) implements ServerFrame {}

  record Read(String roomId, String userId, long seq) implements ServerFrame {}

  record Typing(String roomId, String userId, boolean isTyping) implements ServerFrame {}

  /** {@code status} is {@code online} or {@code offline}. */
  record Presence(String userId, String status, @Nullable Instant lastSeen)
      implements ServerFrame {}

  /**
   * Reports a change to a room or its membership.
   *
   * @param change {@code added}, {@code removed}, {@code updated} or {@code deleted}
   * @param lastSeq the room's last sequence number, if the server reports it
   * @param name the room's current name; null for a direct room or a member change
   * @param userId the member whose role changed; null for a change to the room
   * @param role the member's new role
   */
  record RoomChange(
      String roomId,
      String change,
      @Nullable Long lastSeq,
      @Nullable String name,
      @Nullable String userId,
      @Nullable String role)
      implements ServerFrame {

    public RoomChange(String roomId, String change, @Nullable Long lastSeq) {
      this(roomId, change, lastSeq, null, null, null);
    }
  }

  /**
   * Asks the client to reconnect after the delay, which already includes jitter, because the server
   * is shutting down or rebalancing its connections.
   */
  record Reconnect(long afterMs) implements ServerFrame {}

  record Pong(@Nullable Instant timestamp) implements ServerFrame {}

  /**
   * An error frame.
   *
   * @param clientId the ID of the rejected {@code send}, or null for other frames
   * @param roomId the affected room, if the server reports it
   * @param name the name of the rejected live event, or null for other frames
   */
  record Refusal(
      ErrorCode code,
      String word,
      String message,
      @Nullable String clientId,
      @Nullable String roomId,
      @Nullable String name,
      @Nullable Long retryAfterMs)
      implements ServerFrame {

    public Refusal(
        ErrorCode code,
        String word,
        String message,
        @Nullable String clientId,
        @Nullable String roomId,
        @Nullable Long retryAfterMs) {
      this(code, word, message, clientId, roomId, null, retryAfterMs);
    }
  }

  /** A frame type unknown to this version. Ignore it. */
  record Unknown(String type) implements ServerFrame {}
}
