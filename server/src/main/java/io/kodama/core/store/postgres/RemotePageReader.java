package io.kodama.core.store.postgres;

import io.kodama.core.store.MessagePage;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.MessageRange.Request;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.util.List;

/** Reads history pages if there is an external store. */
record RemotePageReader(TieredMessageReader reader) {

  MessagePage readPage(RoomId room, PageRange range, int limit, RoomHead known) {
    Request request = toRequest(room, range, limit);
    MessageRange result = reader.read(request, known);
    List<Message> messages = result.messages();
    return toPage(request.isLast() ? messages.reversed() : messages, request, result.head());
  }

  /** Returns a page without the replies that appear only in their thread. */
  MessagePage readTimelinePage(RoomId room, PageRange range, int limit, RoomHead known) {
    Request request = toRequest(room, range, limit);
    MessageScanner scanner =
        new MessageScanner(
            requests -> List.of(reader.read(requests.getFirst(), known)),
            message -> message.placement().isShownInRoom());
    MessageScanner.Matches found = scanner.scan(List.of(request)).getFirst();
    return toPage(found.messages(), request, found.head());
  }

  /** Requests one extra message to detect a next page. */
  private static Request toRequest(RoomId room, PageRange range, int limit) {
    return switch (range) {
      case PageRange.After(long after) -> Request.first(room, after, Long.MAX_VALUE, limit + 1);
      case PageRange.Before(long before) -> Request.last(room, 0, before - 1, limit + 1);
      case PageRange.Between(long after, long before) ->
          Request.first(room, after, Math.max(1, before) - 1, limit + 1);
      case PageRange.Newest() -> Request.last(room, 0, Long.MAX_VALUE, limit + 1);
    };
  }

  /**
   * Builds the page.
   *
   * @param found the messages in the order of the request
   */
  private static MessagePage toPage(List<Message> found, Request request, RoomHead head) {
    boolean hasMore = found.size() == request.size();
    List<Message> page = hasMore ? found.subList(0, request.size() - 1) : found;
    return new MessagePage(
        List.copyOf(request.isLast() ? page.reversed() : page), hasMore, head.rev());
  }
}
