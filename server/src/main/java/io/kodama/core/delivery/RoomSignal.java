package io.kodama.core.delivery;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/** An ephemeral event in a room, published to its members. */
public sealed interface RoomSignal {

  RoomId roomId();

  /**
   * Returns the signal for a read marker that advanced.
   *
   * @param isNewPosition whether the position is new to the other members
   */
  static RoomSignal read(RoomId room, UserId user, long seq, boolean isNewPosition) {
    return isNewPosition ? new ReadMoved(room, user, seq) : new ReadAgain(room, user, seq);
  }

  /** A member's read marker advanced. It is stored before it is published. */
  record ReadMoved(RoomId roomId, UserId userId, long seq) implements RoomSignal {}

  /**
   * A read marker advanced to a position that the other members already know, because the member
   * had marked messages unread.
   */
  record ReadAgain(RoomId roomId, UserId userId, long seq) implements RoomSignal {}

  /**
   * A member marked messages unread. Sent only to that member's own devices.
   *
   * @param readSeq the member's new read position
   */
  record MarkedUnread(RoomId roomId, UserId userId, long readSeq, long unread)
      implements RoomSignal {}

  /**
   * Messages changed.
   *
   * @param change the change with exactly this revision, or null. All others must be read from the
   *     store.
   */
  record MessagesChanged(RoomId roomId, long rev, @Nullable ChangedMessage change)
      implements RoomSignal {
    public MessagesChanged(RoomId roomId, long rev) {
      this(roomId, rev, null);
    }
  }

  /**
   * A bot's message for one member's connections. Never stored.
   *
   * @param frame the JSON of the {@code ephemeral} frame
   */
  record Ephemeral(RoomId roomId, UserId recipient, String frame) implements RoomSignal {}

  /** A member started or stopped typing. Never stored, and not sent to that member. */
  record Typing(RoomId roomId, UserId userId, boolean isTyping) implements RoomSignal {}
}
