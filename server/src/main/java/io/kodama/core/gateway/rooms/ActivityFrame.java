package io.kodama.core.gateway.rooms;

import io.kodama.core.protocol.ServerFrames;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;

/**
 * A {@code read} or {@code typing} frame about one user, for the other users who observe the room.
 *
 * @param deferrable whether the frame may be delayed, and replaced by the user's next one
 * @param essential whether connections with the {@code head} feature receive the frame too
 */
@SuppressWarnings("ArrayRecordComponent") // frames are never compared
public record ActivityFrame(
    RoomId roomId, UserId userId, byte[] bytes, boolean deferrable, boolean essential) {

  public static ActivityFrame read(RoomId room, UserId user, long seq, boolean essential) {
    return new ActivityFrame(room, user, ServerFrames.read(room, user, seq), true, essential);
  }

  static ActivityFrame typing(RoomId room, UserId user, boolean isTyping) {
    return new ActivityFrame(room, user, ServerFrames.typing(room, user, isTyping), false, true);
  }
}
