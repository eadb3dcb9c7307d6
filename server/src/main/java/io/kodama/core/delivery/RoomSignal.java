package io.kodama.core.delivery;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;

/** Something of the moment in a room, told to its members. */
public sealed interface RoomSignal {

  RoomId roomId();

  /**
   * A read marker that moved forward.
   *
   * @param isNews whether the other members did not know yet that the user has read so far
   */
  static RoomSignal read(RoomId room, UserId user, long seq, boolean isNews) {
    return isNews ? new ReadMoved(room, user, seq) : new ReadAgain(room, user, seq);
  }

  /** A member's read marker moved forward; stored before it is told. */
  record ReadMoved(RoomId roomId, UserId userId, long seq) implements RoomSignal {}

  /** The same where the others know already: the member had marked it unread since. */
  record ReadAgain(RoomId roomId, UserId userId, long seq) implements RoomSignal {}

  /**
   * A member marked messages unread, which only that member's own devices learn.
   *
   * @param readSeq how far the member has read now
   */
  record MarkedUnread(RoomId roomId, UserId userId, long readSeq, long unread)
      implements RoomSignal {}

  /** Messages were changed; what they are now is to be read from the store. */
  record Changed(RoomId roomId, long rev) implements RoomSignal {}

  /** A member began or stopped typing; never stored, not told to that member. */
  record Typing(RoomId roomId, UserId userId, boolean isTyping) implements RoomSignal {}
}
