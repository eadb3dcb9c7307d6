package io.kodama.feature.slack.chat;

import io.kodama.core.store.PageRange;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.model.Message;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a room's history that remains to be paged through. It is also the cursor, so pages
 * have no gaps or repeats while messages arrive or are deleted.
 *
 * @param after the exclusive lower {@code seq}
 * @param before the exclusive upper {@code seq}
 * @param forward whether paging starts at the oldest message
 */
record HistoryWindow(long after, long before, boolean forward) {
  /** The upper bound of a window that includes future messages. */
  static final long OPEN_END = 1L << 56;

  private static final Pattern CURSOR = Pattern.compile("(\\d{1,18})([<>])(\\d{1,18})");

  static HistoryWindow parse(String cursor) {
    Matcher parts = CURSOR.matcher(cursor);
    if (!parts.matches()) {
      throw new SlackException("invalid_cursor");
    }
    return new HistoryWindow(
        Long.parseLong(parts.group(1)), Long.parseLong(parts.group(3)), parts.group(2).equals(">"));
  }

  String toCursor() {
    return after + (forward ? ">" : "<") + before;
  }

  boolean contains(Message message) {
    return message.seq() > after && message.seq() < before;
  }

  /** Returns the range of the next page, which may extend beyond the far end of this window. */
  PageRange nextRange() {
    return forward ? new PageRange.After(after) : new PageRange.Before(before);
  }

  /** Returns the rest of the window after a message, in the direction of paging. */
  HistoryWindow past(Message message) {
    return forward
        ? new HistoryWindow(message.seq(), before, true)
        : new HistoryWindow(after, message.seq(), false);
  }
}
