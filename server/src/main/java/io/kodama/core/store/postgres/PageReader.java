package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageRange;
import io.kodama.core.store.MessageRange.Request;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.db.Sql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** Reads consecutive messages of a room, from the database or from both stores. */
record PageReader(ChatDatabase database, MessageFields fields) {
  private static final Sql LIST_MESSAGES_AFTER = Sql.of("list_messages_after");
  private static final Sql LIST_MESSAGES_BEFORE = Sql.of("list_messages_before");

  MessagePage readPage(RoomId room, PageRange range, int limit, RoomHead known) {
    RemoteTier remote = database.remote();
    if (remote != null) {
      return readTieredPage(remote.reader(fields), room, range, limit, known);
    }
    return switch (range) {
      case PageRange.After(long after) -> pageAfter(room, after, Long.MAX_VALUE, limit, known);
      case PageRange.Before(long before) -> pageBefore(room, before, limit, known);
      case PageRange.Between(long after, long before) ->
          pageAfter(room, after, Math.max(1, before) - 1, limit, known);
      case PageRange.Newest() -> pageBefore(room, Long.MAX_VALUE, limit, known);
    };
  }

  /** Messages from one snapshot, with the room's latest revision in that snapshot. */
  private record Snapshot(List<Message> messages, long rev) {}

  /**
   * Because {@code seq} has no gaps, the expected row count shows whether a standby has caught up.
   */
  private MessagePage pageAfter(RoomId room, long seq, long upTo, int limit, RoomHead known) {
    long after = Math.max(0, seq);
    long length = Math.min(limit + 1L, upTo - after);
    if (length <= 0) {
      return new MessagePage(List.of(), false, known.rev());
    }
    long expectedRows = Math.min(length, known.seq() - after);
    Snapshot snapshot =
        read(
            LIST_MESSAGES_AFTER,
            room,
            after,
            (int) length,
            known,
            rows -> rows.size() >= expectedRows);
    return toPage(snapshot, limit, false);
  }

  private MessagePage pageBefore(RoomId room, long seq, int limit, RoomHead known) {
    long first = Math.min(seq - 1, known.seq());
    Snapshot snapshot =
        read(
            LIST_MESSAGES_BEFORE,
            room,
            seq,
            limit + 1,
            known,
            rows -> first <= 0 || (!rows.isEmpty() && rows.getFirst().seq() >= first));
    return toPage(snapshot, limit, true);
  }

  /** Drops the extra row that was read to detect a next page, and reverses descending rows. */
  private static MessagePage toPage(Snapshot snapshot, int limit, boolean descending) {
    List<Message> rows = snapshot.messages();
    boolean hasMore = rows.size() > limit;
    List<Message> page = new ArrayList<>(hasMore ? rows.subList(0, limit) : rows);
    if (descending) {
      Collections.reverse(page);
    }
    return new MessagePage(page, hasMore, snapshot.rev());
  }

  List<Message> readRange(RoomId room, long fromSeq, long toSeq, int limit) {
    long from = Math.max(1, fromSeq);
    long length = Math.min(limit, toSeq - from + 1);
    RemoteTier remote = database.remote();
    if (remote != null && length > 0) {
      return remote
          .reader(fields)
          .read(List.of(MessageRange.Request.first(room, from - 1, toSeq, limit)))
          .getFirst()
          .messages();
    }
    return length <= 0
        ? List.of()
        : database
            .autocommit(
                "read messages of room " + room,
                rangeQuery(LIST_MESSAGES_AFTER, room, from - 1, (int) length))
            .messages();
  }

  private Snapshot read(
      Sql sql,
      RoomId room,
      long seq,
      int limit,
      RoomHead known,
      Predicate<List<Message>> isNewEnough) {
    return database.read(
        "read history of room " + room,
        rangeQuery(sql, room, seq, limit),
        snapshot -> snapshot.rev() >= known.rev() && isNewEnough.test(snapshot.messages()));
  }

  private Work<Snapshot> rangeQuery(Sql sql, RoomId room, long seq, int limit) {
    return connection -> {
      List<RoomMessageRow> rows =
          sql.on(connection)
              .set("room_id", room)
              .set("seq", seq)
              .set("limit", limit)
              .set("fields", fields)
              .all(RoomMessageRow::read);
      return new Snapshot(RoomMessageRow.messages(rows), RoomMessageRow.lastRev(rows));
    };
  }

  private static MessagePage readTieredPage(
      TieredMessageReader reader, RoomId room, PageRange range, int limit, RoomHead known) {
    Request request = toRequest(room, range, limit);
    MessageRange result = reader.read(request, known);
    List<Message> messages = result.messages();
    return toTieredPage(request.isLast() ? messages.reversed() : messages, request, result.head());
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
  private static MessagePage toTieredPage(List<Message> found, Request request, RoomHead head) {
    boolean hasMore = found.size() == request.size();
    List<Message> page = hasMore ? found.subList(0, request.size() - 1) : found;
    return new MessagePage(
        List.copyOf(request.isLast() ? page.reversed() : page), hasMore, head.rev());
  }
}
