package io.kodama.core.gateway.rooms;

import io.kodama.core.protocol.ServerFrames;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A frame for all members of a room on one event loop. It is encoded once, and all recipients share
 * the bytes.
 *
 * @param own variants for users who reacted to the message before it reached this gateway
 * @param seq the message's sequence number, or {@link #NOT_A_MESSAGE}. Only connections that are
 *     behind it receive the frame.
 * @param committedAt when the message was committed, or null for other frames
 */
@SuppressWarnings("ArrayRecordComponent") // frames are never compared
record RoomFrame(
    RoomId roomId, byte[] bytes, PersonalizedFrames own, long seq, @Nullable Instant committedAt) {

  /** Greater than any {@code seq}, so that every subscriber receives the frame. */
  static final long NOT_A_MESSAGE = Long.MAX_VALUE;

  static RoomFrame message(
      Message message, List<OwnReaction> reactions, @Nullable Instant committedAt) {
    PersonalizedFrames own =
        reactions.isEmpty()
            ? PersonalizedFrames.NONE
            : new PersonalizedFrames(
                List.of(message), reactions, seen -> ServerFrames.message(seen.getFirst()));
    return new RoomFrame(
        message.roomId(), ServerFrames.message(message), own, message.seq(), committedAt);
  }

  static RoomFrame signal(RoomId roomId, byte[] bytes) {
    return new RoomFrame(roomId, bytes, PersonalizedFrames.NONE, NOT_A_MESSAGE, null);
  }
}
