package io.kodama.core.store.postgres;

import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessageRange.Request;
import io.kodama.core.store.MessageScanner;
import io.kodama.core.store.MessageScanner.Matches;
import io.kodama.core.store.Range;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads and counts the newest messages of many rooms. If PostgreSQL has all messages, it does the
 * filtering, so that skipped messages are not transferred.
 */
public record UnreadMessageReader(ChatDatabase database) {

  private static final Sql LIST_NEWEST_MESSAGES = Sql.of("list_newest_messages");
  private static final Sql COUNT_UNREAD = Sql.of("count_unread");

  /** Must match the limit of {@code count_unread}. */
  private static final int MAX_COUNTED = 100;

  /**
   * Returns the newest messages of each range, newest first, excluding deleted and silent ones.
   * Omits empty ranges.
   */
  public Map<Range, List<Message>> findNewest(List<Range> ranges, int limitEach) {
    RemoteTier remote = database.remote();
    if (remote == null) {
      return StoredMessages.bind(database.query(LIST_NEWEST_MESSAGES), ranges)
          .set("limit_each", limitEach)
          .groupBy(row -> ranges.get(row.getInt("number") - 1), Rows::messageWithDetails);
    }
    return scan(
        remote.reader(MessageFields.CLIENT), ranges, limitEach, placement -> !placement.quiet());
  }

  /**
   * Selects the messages after a read marker, except older ones, the reader's own, and those that
   * the reader's blocks hide.
   */
  public record CountRequest(
      RoomId room, long readSeq, Instant notBefore, UserId reader, Set<Long> blocked) {

    private Range range() {
      return new Range(room, readSeq, Long.MAX_VALUE);
    }

    private boolean matches(Message message, Set<String> noticeTypes) {
      return !message.timestamp().isBefore(notBefore)
          && !message.userId().equals(reader)
          && (!blocked.contains(message.userId().value())
              || noticeTypes.contains(message.messageType()));
    }

    private String blockedAsArray() {
      return blocked.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }
  }

  /** Counts the matches of each request among the newest 100 messages that count as unread. */
  public Map<CountRequest, Integer> count(List<CountRequest> requests) {
    RemoteTier remote = database.remote();
    if (remote == null) {
      return database
          .query(COUNT_UNREAD)
          .setLongs("room_ids", requests, request -> request.room().value())
          .setLongs("read_seqs", requests, CountRequest::readSeq)
          .setTimes("not_before", requests, CountRequest::notBefore)
          .setLongs("readers", requests, request -> request.reader().value())
          .setTexts("blocked", requests, CountRequest::blockedAsArray)
          .setTexts("notice_types", database.noticeTypes(), type -> type)
          .toMap(row -> requests.get(row.getRow() - 1), row -> row.getInt(1));
    }
    List<Range> ranges = requests.stream().map(CountRequest::range).distinct().toList();
    Map<Range, List<Message>> newest =
        scan(remote.reader(MessageFields.METADATA), ranges, MAX_COUNTED, Placement::countsAsUnread);
    Map<CountRequest, Integer> counts = new HashMap<>();
    for (CountRequest request : requests) {
      List<Message> messages = newest.getOrDefault(request.range(), List.of());
      counts.put(
          request,
          (int)
              messages.stream()
                  .filter(one -> request.matches(one, database.noticeTypes()))
                  .count());
    }
    return counts;
  }

  private static Map<Range, List<Message>> scan(
      TieredMessageReader reader, List<Range> ranges, int limitEach, Predicate<Placement> filter) {
    List<Request> requests =
        ranges.stream()
            .map(range -> Request.last(range.roomId(), range.after(), range.upTo(), limitEach))
            .toList();
    List<Matches> found =
        new MessageScanner(
                reader::read, message -> !message.isDeleted() && filter.test(message.placement()))
            .scan(requests);
    Map<Range, List<Message>> newest = new HashMap<>();
    for (int i = 0; i < ranges.size(); i++) {
      if (!found.get(i).messages().isEmpty()) {
        newest.put(ranges.get(i), found.get(i).messages());
      }
    }
    return newest;
  }
}
