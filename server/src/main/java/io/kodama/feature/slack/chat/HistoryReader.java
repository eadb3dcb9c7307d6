package io.kodama.feature.slack.chat;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageSize;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.model.Message;
import io.kodama.platform.db.ReadBudget;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one room's history as Slack presents it: bounded by times, and without deleted messages.
 */
record HistoryReader(MessageStore store, SlackTimestamps timestamps, Membership member) {
  /** A page that reaches either limit ends early and has a cursor. */
  private static final int MAX_READS = 50;

  private static final int MAX_PAGE_BYTES = ReadBudget.PAGE_BYTES;
  private static final int READ_SIZE = 200;

  /**
   * A page in the direction of paging.
   *
   * @param cursor null for the last page
   */
  record Page(List<Message> messages, @Nullable String cursor) {}

  Page read(MessageSelection selection, HistoryWindow window, int limit) {
    List<Message> found = new ArrayList<>();
    HistoryWindow rest = window;
    int bytes = 0;
    for (int reads = 0; reads < MAX_READS; reads++) {
      int size = reads == 0 ? Math.min(limit + 1, READ_SIZE) : READ_SIZE;
      MessagePage page =
          store.readPage(
              member.room().roomId(),
              selection,
              rest.nextRange(),
              size,
              member.head(),
              MessageFields.ALL);
      for (Message message : window.forward() ? page.messages() : page.messages().reversed()) {
        if (!rest.contains(message)) {
          return new Page(found, null);
        }
        if (isListed(message)) {
          if (found.size() == limit || bytes > MAX_PAGE_BYTES) {
            return new Page(found, rest.toCursor());
          }
          found.add(message);
          bytes += MessageSize.of(message);
        }
        rest = rest.past(message);
      }
      if (!page.hasMore()) {
        return new Page(found, null);
      }
    }
    return new Page(found, rest.toCursor());
  }

  /** A deleted message is listed only as the root of its remaining replies. */
  static boolean isListed(Message message) {
    return !message.isDeleted() || message.revision().replies() != null;
  }

  /**
   * Returns the {@code seq} of the last message before a bound, or 0. The bound is a position if it
   * is a message's {@code ts}, or the microsecond next to one that bots use to step past it. Any
   * other bound is a time.
   *
   * @param orAt whether a message exactly at the bound counts as before it
   */
  long lastSeqBefore(SlackTs bound, boolean orAt) {
    return findSeq(bound, 0)
        .map(seq -> orAt ? seq : seq - 1)
        .or(() -> findSeq(bound, -1))
        .or(() -> findSeq(bound, 1).map(seq -> seq - 1))
        .orElseGet(() -> lastSeqBefore(bound.toInstant().plusNanos(orAt ? 1 : 0)));
  }

  /** A binary search, because no store has an index on the time. */
  private long lastSeqBefore(Instant time) {
    long low = 0;
    long high = member.room().lastSeq();
    while (low < high) {
      long middle = high - (high - low) / 2;
      if (store.readRange(member.room().roomId(), middle, middle, 1).stream()
          .allMatch(message -> message.timestamp().isBefore(time))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private Optional<Long> findSeq(SlackTs ts, int offset) {
    String shifted =
        new BigDecimal(ts.toString()).add(BigDecimal.valueOf(offset, 6)).toPlainString();
    return timestamps.find(member.room(), shifted).map(Message::seq);
  }
}
