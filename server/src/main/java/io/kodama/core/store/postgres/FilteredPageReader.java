package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Reads pages of a subset of a room's messages, so their {@code seq} has gaps. */
record FilteredPageReader(ChatDatabase database, MessageFields fields) {

  private static final Sql LIST_REPLIES_AFTER = Sql.of("list_replies_after");
  private static final Sql LIST_REPLIES_BEFORE = Sql.of("list_replies_before");
  private static final Sql LIST_TIMELINE_AFTER = Sql.of("list_timeline_after");
  private static final Sql LIST_TIMELINE_BEFORE = Sql.of("list_timeline_before");

  /**
   * The bounds of a page.
   *
   * @param newest true for the newest messages, false for the oldest
   */
  private record Bounds(long after, long before, boolean newest) {

    static Bounds of(PageRange range) {
      return switch (range) {
        case PageRange.After(long after) -> new Bounds(after, Long.MAX_VALUE, false);
        case PageRange.Before(long before) -> new Bounds(0, before, true);
        case PageRange.Between(long after, long before) -> new Bounds(after, before, false);
        case PageRange.Newest() -> new Bounds(0, Long.MAX_VALUE, true);
      };
    }
  }

  /**
   * Reads a page. A standby can serve it once it has reached the room position that the caller
   * knows.
   */
  MessagePage readPage(
      RoomId room, MessageSelection selection, PageRange range, int limit, RoomHead known) {
    Bounds bounds = Bounds.of(range);
    List<RoomMessageRow> rows =
        database.read(
            "read filtered messages of room " + room,
            connection -> {
              Query statement =
                  sql(selection, bounds)
                      .on(connection)
                      .set("room_id", room)
                      .set("fields", fields)
                      .set("after", bounds.after())
                      .set("before", bounds.before())
                      .set("limit", limit + 1);
              if (selection instanceof MessageSelection.InThread(long seq)) {
                statement.set("thread_seq", seq);
              }
              return statement.all(RoomMessageRow::read);
            },
            found -> RoomMessageRow.hasReached(found, known));
    List<Message> messages =
        MessageReference.resolve(database, RoomMessageRow.references(rows), fields);
    boolean hasMore = messages.size() > limit;
    List<Message> page = new ArrayList<>(hasMore ? messages.subList(0, limit) : messages);
    if (bounds.newest()) {
      Collections.reverse(page);
    }
    return new MessagePage(page, hasMore, RoomMessageRow.lastRev(rows));
  }

  private static Sql sql(MessageSelection selection, Bounds bounds) {
    return switch (selection) {
      case MessageSelection.InRoom() ->
          bounds.newest() ? LIST_TIMELINE_BEFORE : LIST_TIMELINE_AFTER;
      case MessageSelection.InThread _ ->
          bounds.newest() ? LIST_REPLIES_BEFORE : LIST_REPLIES_AFTER;
    };
  }
}
