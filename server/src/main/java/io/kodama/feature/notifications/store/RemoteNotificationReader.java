package io.kodama.feature.notifications.store;

import io.kodama.core.store.MessageRange.Request;
import io.kodama.core.store.MessageScanner;
import io.kodama.core.store.MessageScanner.Matches;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TieredMessageReader;
import io.kodama.feature.notifications.store.PendingNotificationStore.Range;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads the messages that notifications need if there is an external store. */
public final class RemoteNotificationReader {

  private static final Sql LIST_UNREAD_ROOMS = Sql.of("list_unread_rooms");

  /** The maximum number of unread messages that are counted per room. */
  private static final int MAX_COUNTED = 100;

  private final ChatDatabase database;
  private final TieredMessageReader reader;

  RemoteNotificationReader(ChatDatabase database, TieredMessageReader reader) {
    this.database = database;
    this.reader = reader;
  }

  /** Returns the newest messages of each range, newest first, excluding deleted and silent ones. */
  Map<Range, List<Message>> findNewestMessages(List<Range> ranges, int limitEach) {
    List<Request> requests =
        ranges.stream()
            .map(range -> Request.last(range.roomId(), range.afterSeq(), range.toSeq(), limitEach))
            .toList();
    MessageScanner scanner =
        new MessageScanner(
            reader::read, message -> !message.isDeleted() && !message.placement().quiet());
    List<Matches> found = scanner.scan(requests);
    Map<Range, List<Message>> newest = new HashMap<>();
    for (int i = 0; i < ranges.size(); i++) {
      if (!found.get(i).messages().isEmpty()) {
        newest.put(ranges.get(i), found.get(i).messages());
      }
    }
    return newest;
  }

  /**
   * A user's unread range in a room.
   *
   * @param notBefore older messages are not counted
   */
  private record UnreadRange(
      UserId user, Request request, Instant notBefore, Set<Long> blockedUsers) {

    boolean counts(Message message) {
      return !message.userId().equals(user)
          && !message.timestamp().isBefore(notBefore)
          && !blockedUsers.contains(message.userId().value());
    }
  }

  /** Counts each user's unread messages from other users. */
  Map<UserId, Map<RoomId, Integer>> countUnread(
      Collection<UserId> users, Instant now, Instant notBefore) {
    List<UnreadRange> rooms =
        database
            .query(LIST_UNREAD_ROOMS)
            .setLongs("user_ids", users, UserId::value)
            .set("now", now)
            .set("not_before", notBefore)
            .all(
                row ->
                    new UnreadRange(
                        new UserId(row.getLong(1)),
                        Request.last(
                            new RoomId(row.getLong(2)),
                            row.getLong(3),
                            Long.MAX_VALUE,
                            MAX_COUNTED),
                        SqlValues.instant(row, 4),
                        Set.of((Long[]) row.getArray(5).getArray())));
    Map<Request, List<Message>> messages =
        findNewestMessages(rooms.stream().map(UnreadRange::request).distinct().toList());
    Map<UserId, Map<RoomId, Integer>> unread = new HashMap<>();
    for (UnreadRange room : rooms) {
      long count =
          Objects.requireNonNull(messages.get(room.request())).stream()
              .filter(room::counts)
              .count();
      if (count > 0) {
        unread
            .computeIfAbsent(room.user(), _ -> new HashMap<>())
            .put(room.request().room(), (int) count);
      }
    }
    return unread;
  }

  private Map<Request, List<Message>> findNewestMessages(List<Request> requests) {
    MessageScanner scanner =
        new MessageScanner(
            reader::read, message -> !message.isDeleted() && message.placement().countsAsUnread());
    List<Matches> found = scanner.scan(requests);
    Map<Request, List<Message>> newest = new HashMap<>();
    for (int i = 0; i < requests.size(); i++) {
      newest.put(requests.get(i), found.get(i).messages());
    }
    return newest;
  }
}
