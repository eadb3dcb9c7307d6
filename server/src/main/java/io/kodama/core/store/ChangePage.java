package io.kodama.core.store;

import io.kodama.model.Message;
import java.util.List;

/**
 * Some changes of a room.
 *
 * @param messages ascending by {@code rev}, in their present state
 * @param rev where a reader stands who has taken them
 * @param lastRev where the room stood
 * @param hasMore whether there are more
 */
public record ChangePage(List<Message> messages, long rev, long lastRev, boolean hasMore) {

  /**
   * The first of some messages.
   *
   * @param changed ascending by {@code rev}: all there are, or more than the limit
   */
  public static ChangePage first(List<Message> changed, int limit, long lastRev) {
    boolean hasMore = changed.size() > limit;
    List<Message> page = hasMore ? changed.subList(0, limit) : changed;
    return new ChangePage(
        page, hasMore ? page.getLast().revision().rev() : lastRev, lastRev, hasMore);
  }
}
