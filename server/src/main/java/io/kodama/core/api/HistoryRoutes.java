package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads message history, in pages or one message at a time. */
public final class HistoryRoutes implements Routes {

  private final MessageStore messages;
  private final MessageChangeStore changes;
  private final RoomAccess access;
  private final ServerStatus status;

  public HistoryRoutes(CoreStores stores, RoomAccess access, ServerStatus status) {
    this.messages = stores.messages();
    this.changes = stores.changes();
    this.access = access;
    this.status = status;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/messages", READ, this::page),
        Endpoint.of("GET", MessageChangeRoutes.MESSAGE_PATH, READ, this::getMessage));
  }

  /**
   * @param rev the room's message revision at the time of the read
   * @param hasBefore set only for a page around a message, like {@code hasAfter}
   */
  record HistoryResponse(
      List<Message> messages,
      boolean hasMore,
      long rev,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean hasBefore,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean hasAfter) {

    HistoryResponse withMessages(List<Message> visible) {
      return new HistoryResponse(visible, hasMore, rev, hasBefore, hasAfter);
    }
  }

  /**
   * The source of a page.
   *
   * @param selection null for all messages of the room
   */
  private record PageSource(RoomId room, @Nullable MessageSelection selection, RoomHead known) {}

  private ApiResponse page(ApiRequest request) {
    RoomId room = request.roomInPath();
    Long around = request.queryNumber("around_seq");
    PageRange range =
        parseRange(request.queryNumber("after_seq"), request.queryNumber("before_seq"));
    MessageSelection selection = parseSelection(request);
    int limit = request.limit(200, 50);
    if (around != null && !(range instanceof PageRange.Newest)) {
      throw ApiException.invalid("around_seq cannot be combined with after_seq or before_seq");
    }
    long startNanos = System.nanoTime();
    RoomHead head = access.requireMember(room, request.userId()).head();
    if (selection instanceof MessageSelection.InThread(long seq)) {
      requireMessage(seq, head);
    }
    PageSource source = new PageSource(room, selection, head);
    HistoryResponse history =
        around == null ? page(source, range, limit) : pageAround(source, around, limit);
    List<Message> visible = changes.withOwnReactions(request.viewer(), history.messages());
    status.recordHistoryRead(Duration.ofNanos(System.nanoTime() - startNanos));
    return ApiResponse.ok(history.withMessages(visible));
  }

  private static PageRange parseRange(@Nullable Long after, @Nullable Long before) {
    if (after == null) {
      return before == null ? new PageRange.Newest() : new PageRange.Before(before);
    }
    return before == null ? new PageRange.After(after) : new PageRange.Between(after, before);
  }

  private static @Nullable MessageSelection parseSelection(ApiRequest request) {
    Long thread = request.queryNumber("thread_seq");
    boolean inRoom = request.queryFlag("in_room");
    if (thread != null && inRoom) {
      throw ApiException.invalid("thread_seq cannot be combined with in_room");
    }
    if (thread != null) {
      return new MessageSelection.InThread(thread);
    }
    return inRoom ? new MessageSelection.InRoom() : null;
  }

  /**
   * Checks that a message exists. Sequence numbers have no gaps, so the room's head is sufficient.
   */
  private static void requireMessage(long seq, RoomHead head) {
    if (seq < 1 || seq > head.seq()) {
      throw ApiException.notFound("message");
    }
  }

  private MessagePage read(PageSource source, PageRange range, int limit) {
    return source.selection() == null
        ? messages.readPage(source.room(), range, limit, source.known())
        : messages.readPage(source.room(), source.selection(), range, limit, source.known());
  }

  private HistoryResponse page(PageSource source, PageRange range, int limit) {
    MessagePage page = read(source, range, limit);
    List<Message> fitting =
        switch (range) {
          case PageRange.After _, PageRange.Between _ ->
              MessagePageLimit.first(page.messages(), MessagePageLimit.MAX_BYTES);
          case PageRange.Before _, PageRange.Newest _ ->
              MessagePageLimit.last(page.messages(), MessagePageLimit.MAX_BYTES);
        };
    boolean hasMore = page.hasMore() || fitting.size() < page.messages().size();
    return new HistoryResponse(fitting, hasMore, page.rev(), null, null);
  }

  /** Returns half a page before the message, followed by the message and its successors. */
  private HistoryResponse pageAround(PageSource source, long seq, int limit) {
    requireMessage(seq, source.known());
    MessagePage before =
        limit < 2
            ? new MessagePage(List.of(), seq > 1, Long.MAX_VALUE)
            : read(source, new PageRange.Before(seq), limit / 2);
    MessagePage after = read(source, new PageRange.After(seq - 1), limit - limit / 2);
    List<Message> older = MessagePageLimit.last(before.messages(), MessagePageLimit.MAX_BYTES / 2);
    List<Message> newer = MessagePageLimit.first(after.messages(), MessagePageLimit.MAX_BYTES / 2);
    boolean hasAfter = after.hasMore() || newer.size() < after.messages().size();
    return new HistoryResponse(
        Stream.concat(older.stream(), newer.stream()).toList(),
        hasAfter,
        Math.min(before.rev(), after.rev()),
        before.hasMore() || older.size() < before.messages().size(),
        hasAfter);
  }

  private ApiResponse getMessage(ApiRequest request) {
    RoomId room = request.roomInPath();
    long seq = request.seqInPath();
    access.requireMember(room, request.userId());
    List<Message> found = seq == 0 ? List.of() : messages.readRange(room, seq, seq, 1);
    if (found.isEmpty()) {
      throw ApiException.notFound("message");
    }
    return ApiResponse.ok(changes.withOwnReactions(request.viewer(), found).getFirst());
  }
}
