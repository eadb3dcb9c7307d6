package io.kodama.core.gateway;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A frame for everybody in a room on one event loop. Encoded once; the bytes are shared by all who
 * get them.
 *
 * @param own what others get who reacted to the message before it came here
 * @param seq of a message; {@link #NOT_A_MESSAGE} otherwise. Goes to those only who have not yet
 *     had it
 * @param except a user who does not get it
 * @param committedAt when the message was committed; null for anything else
 */
@SuppressWarnings("ArrayRecordComponent") // roomFrames are handed on, never compared
record RoomFrame(
    RoomId roomId,
    byte[] bytes,
    OwnFrames own,
    long seq,
    @Nullable UserId except,
    @Nullable Instant committedAt) {

  /** Greater than any {@code seq}, so that nobody has had it. */
  static final long NOT_A_MESSAGE = Long.MAX_VALUE;

  static RoomFrame signal(RoomId roomId, byte[] bytes, @Nullable UserId except) {
    return new RoomFrame(roomId, bytes, OwnFrames.NONE, NOT_A_MESSAGE, except, null);
  }
}
