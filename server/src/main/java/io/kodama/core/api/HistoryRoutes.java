package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.protocol.PageSize;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.Selection;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads message history, in pages or one message at a time. */
public final class HistoryRoutes implements Routes {

  private final MessageStore messages;
  private final ChangeStore changes;
  private final RoomAccess access;
  private final ServerFacts facts;

  public HistoryRoutes(CoreStores stores, RoomAccess access, ServerFacts facts) {
    this.messages = stores.messages();
    this.changes = stores.changes();
    this.access = access;
    this.facts = facts;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/messages", READ, this::page),
        Endpoint.of("GET", ChangeRoutes.MESSAGE, READ, this::one));
  }

  /**
   * @param rev the room's message revision at the time of the read
   * @param hasBefore set only for a page around a message, like {@code hasAfter}
   */
  record History(
      List<Message> messages,
      boolean hasMore,
      long rev,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean hasBefore,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean hasAfter) {

    History with(List<Message> seen) {
      return new History(seen, hasMore, rev, hasBefore, hasAfter);
    }
  }

  /**
   * The source of a page.
   *
   * @param selection null for all messages of the room
   */
  private record Source(RoomId room, @Nullable Selection selection, RoomHead known) {}

  private Answer page(Call call) {
    RoomId room = call.roomInPath();
    Long around = call.number("around_seq");
    PageRange range = range(call.number("after_seq"), call.number("before_seq"));
    Selection selection = selection(call);
    int limit = call.limit(200, 50);
    if (around != null && !(range instanceof PageRange.Newest)) {
      throw Problem.invalid("around_seq goes with no other place");
    }
    long began = System.nanoTime();
    RoomHead known = access.member(room, call.userId()).head();
    if (selection instanceof Selection.InThread(long seq)) {
      requireMessage(seq, known);
    }
    Source source = new Source(room, selection, known);
    History history =
        around == null ? page(source, range, limit) : pageAround(source, around, limit);
    List<Message> seen = changes.seenBy(call.userId(), history.messages());
    facts.historyRead(Duration.ofNanos(System.nanoTime() - began));
    return Answer.ok(history.with(seen));
  }

  private static PageRange range(@Nullable Long after, @Nullable Long before) {
    if (after == null) {
      return before == null ? new PageRange.Newest() : new PageRange.Before(before);
    }
    return before == null ? new PageRange.After(after) : new PageRange.Between(after, before);
  }

  private static @Nullable Selection selection(Call call) {
    Long thread = call.number("thread_seq");
    boolean inRoom = call.flag("in_room");
    if (thread != null && inRoom) {
      throw Problem.invalid("thread_seq and in_room exclude each other");
    }
    if (thread != null) {
      return new Selection.InThread(thread);
    }
    return inRoom ? new Selection.InRoom() : null;
  }

  /**
   * Checks that a message exists. Sequence numbers have no gaps, so the room's head is sufficient.
   */
  private static void requireMessage(long seq, RoomHead known) {
    if (seq < 1 || seq > known.seq()) {
      throw Problem.notFound("message");
    }
  }

  private MessagePage read(Source source, PageRange range, int limit) {
    return source.selection() == null
        ? messages.page(source.room(), range, limit, source.known())
        : messages.page(source.room(), source.selection(), range, limit, source.known());
  }

  private History page(Source source, PageRange range, int limit) {
    MessagePage page = read(source, range, limit);
    List<Message> fitting =
        switch (range) {
          case PageRange.After _, PageRange.Between _ ->
              PageSize.first(page.messages(), PageSize.MAX_BYTES);
          case PageRange.Before _, PageRange.Newest _ ->
              PageSize.last(page.messages(), PageSize.MAX_BYTES);
        };
    boolean hasMore = page.hasMore() || fitting.size() < page.messages().size();
    return new History(fitting, hasMore, page.rev(), null, null);
  }

  /** Returns half a page before the message, followed by the message and its successors. */
  private History pageAround(Source source, long seq, int limit) {
    requireMessage(seq, source.known());
    MessagePage before =
        limit < 2
            ? new MessagePage(List.of(), seq > 1, Long.MAX_VALUE)
            : read(source, new PageRange.Before(seq), limit / 2);
    MessagePage after = read(source, new PageRange.After(seq - 1), limit - limit / 2);
    List<Message> older = PageSize.last(before.messages(), PageSize.MAX_BYTES / 2);
    List<Message> newer = PageSize.first(after.messages(), PageSize.MAX_BYTES / 2);
    boolean hasAfter = after.hasMore() || newer.size() < after.messages().size();
    return new History(
        Stream.concat(older.stream(), newer.stream()).toList(),
        hasAfter,
        Math.min(before.rev(), after.rev()),
        before.hasMore() || older.size() < before.messages().size(),
        hasAfter);
  }

  private Answer one(Call call) {
    RoomId room = call.roomInPath();
    long seq = call.seqInPath();
    access.member(room, call.userId());
    List<Message> found = seq == 0 ? List.of() : messages.run(room, seq, seq, 1);
    if (found.isEmpty()) {
      throw Problem.notFound("message");
    }
    return Answer.ok(changes.seenBy(call.userId(), found).getFirst());
  }
}
