package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePage;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.Part.Asked;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.List;

/** Reads history pages if there is an external store. */
final class RemotePages {

  private final RemoteRows rows;

  RemotePages(RemoteRows rows) {
    this.rows = rows;
  }

  MessagePage page(RoomId room, PageRange range, int limit, RoomHead known) {
    Asked asked = asked(room, range, limit);
    Part part = rows.read(asked, known);
    List<Message> messages = part.messages();
    return cut(asked.isLast() ? messages.reversed() : messages, asked, part.head());
  }

  /** Returns a page without the replies that appear only in their thread. */
  MessagePage shown(RoomId room, PageRange range, int limit, RoomHead known) {
    Asked asked = asked(room, range, limit);
    Sieve sieve =
        new Sieve(
            parts -> List.of(rows.read(parts.getFirst(), known)),
            message -> message.placement().isShown());
    Sieve.Found found = sieve.sift(List.of(asked)).getFirst();
    return cut(found.messages(), asked, found.head());
  }

  /** Requests one extra message to detect a next page. */
  private static Asked asked(RoomId room, PageRange range, int limit) {
    return switch (range) {
      case PageRange.After(long after) -> Asked.first(room, after, Long.MAX_VALUE, limit + 1);
      case PageRange.Before(long before) -> Asked.last(room, 0, before - 1, limit + 1);
      case PageRange.Between(long after, long before) ->
          Asked.first(room, after, Math.max(1, before) - 1, limit + 1);
      case PageRange.Newest() -> Asked.last(room, 0, Long.MAX_VALUE, limit + 1);
    };
  }

  /**
   * Builds the page.
   *
   * @param found the messages in the order of the request
   */
  private static MessagePage cut(List<Message> found, Asked asked, RoomHead head) {
    boolean hasMore = found.size() == asked.size();
    List<Message> page = hasMore ? found.subList(0, asked.size() - 1) : found;
    return new MessagePage(
        List.copyOf(asked.isLast() ? page.reversed() : page), hasMore, head.rev());
  }
}
