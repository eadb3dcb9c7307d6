package io.kodama.core.store.postgres;

import io.kodama.model.Message;
import io.kodama.model.Placement;

/**
 * What a room's newest messages come to. It is kept with the messages that are not plainly in the
 * room, so that nobody has to count, and plain ones cost nothing.
 *
 * @param skipped how many messages were never to be unread: quiet ones, and those that only their
 *     thread shows
 * @param shownSeq the newest message that the room shows
 */
record RoomEnd(long skipped, long shownSeq) {

  /** The same once a message has come after it. */
  RoomEnd after(Message message) {
    Placement placement = message.placement();
    return new RoomEnd(
        placement.isCounted() ? skipped : skipped + 1,
        placement.isShown() ? message.seq() : shownSeq);
  }
}
