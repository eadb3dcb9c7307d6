package io.kodama.core.store;

import io.kodama.model.Message;
import io.kodama.model.Placement;

/**
 * Running totals as of a room's newest message. They are stored only with messages that are not
 * ordinary timeline messages, so that reads need no counting and ordinary messages cost nothing.
 *
 * @param skipped the number of messages that never count as unread: silent messages and replies
 *     that appear only in their thread
 * @param shownSeq the newest message in the room's main timeline
 */
public record RoomTail(long skipped, long shownSeq) {

  /** Returns the totals after one more message. */
  public RoomTail after(Message message) {
    Placement placement = message.placement();
    return new RoomTail(
        placement.countsAsUnread() ? skipped : skipped + 1,
        placement.isShownInRoom() ? message.seq() : shownSeq);
  }
}
