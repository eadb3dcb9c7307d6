package io.kodama.core.store;

import io.kodama.model.Message;
import java.util.List;

/**
 * A page of a room's changed messages.
 *
 * @param messages in their current state, ascending by {@code rev}
 * @param rev the revision that a reader has reached after applying this page
 * @param lastRev the room's latest revision at the time of the read
 * @param hasMore whether more changes follow
 */
public record ChangePage(List<Message> messages, long rev, long lastRev, boolean hasMore) {

  /**
   * Returns the first page of a list of changed messages.
   *
   * @param changed ascending by {@code rev}; either all changes or more than the limit
   */
  public static ChangePage first(List<Message> changed, int limit, long lastRev) {
    boolean hasMore = changed.size() > limit;
    List<Message> page = hasMore ? changed.subList(0, limit) : changed;
    return new ChangePage(
        page, hasMore ? page.getLast().revision().rev() : lastRev, lastRev, hasMore);
  }
}
