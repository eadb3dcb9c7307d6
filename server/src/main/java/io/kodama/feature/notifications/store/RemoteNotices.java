package io.kodama.feature.notifications.store;

import io.kodama.core.store.postgres.Part.Asked;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.RemoteRows;
import io.kodama.core.store.postgres.Sieve;
import io.kodama.core.store.postgres.Sieve.Found;
import io.kodama.feature.notifications.store.NoticeStore.Range;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads the messages that notifications need if there is an external store. */
public final class RemoteNotices {

  private static final Sql ROOMS = Sql.of("remote", "unread_rooms");

  /** The maximum number of unread messages that are counted per room. */
  private static final int COUNTED = 100;

  private final PostgresDatabase database;
  private final RemoteRows rows;

  RemoteNotices(PostgresDatabase database, RemoteRows rows) {
    this.database = database;
    this.rows = rows;
  }

  /** Returns the newest messages of each range, newest first, excluding deleted and silent ones. */
  Map<Range, List<Message>> newest(List<Range> ranges, int limitEach) {
    List<Asked> asked =
        ranges.stream()
            .map(range -> Asked.last(range.roomId(), range.afterSeq(), range.toSeq(), limitEach))
            .toList();
    Sieve sieve =
        new Sieve(rows::read, message -> !message.isDeleted() && !message.placement().quiet());
    List<Found> found = sieve.sift(asked);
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
   * @param news older messages are not counted
   */
  private record Unread(UserId user, Asked part, Instant news) {

    boolean counts(Message message) {
      return !message.userId().equals(user) && !message.timestamp().isBefore(news);
    }
  }

  /** Counts each user's unread messages from other users. */
  Map<UserId, Map<RoomId, Integer>> unread(
      Collection<UserId> users, Instant now, Instant notBefore) {
    List<Unread> rooms =
        database.autocommit(
            "look where " + users.size() + " users have not read",
            connection -> {
              try (Query statement = ROOMS.on(connection)) {
                statement.setLongs("user_ids", users, UserId::value);
                statement.set("now", now);
                statement.set("not_before", notBefore);
                return statement.all(
                    row ->
                        new Unread(
                            new UserId(row.getLong(1)),
                            Asked.last(
                                new RoomId(row.getLong(2)),
                                row.getLong(3),
                                Long.MAX_VALUE,
                                COUNTED),
                            SqlValues.instant(row, 4)));
              }
            });
    Map<Asked, List<Message>> messages =
        newest(rooms.stream().map(Unread::part).distinct().toList());
    Map<UserId, Map<RoomId, Integer>> unread = new HashMap<>();
    for (Unread room : rooms) {
      long count =
          Objects.requireNonNull(messages.get(room.part())).stream().filter(room::counts).count();
      if (count > 0) {
        unread
            .computeIfAbsent(room.user(), _ -> new HashMap<>())
            .put(room.part().room(), (int) count);
      }
    }
    return unread;
  }

  private Map<Asked, List<Message>> newest(List<Asked> parts) {
    Sieve sieve =
        new Sieve(rows::read, message -> !message.isDeleted() && message.placement().isCounted());
    List<Found> found = sieve.sift(parts);
    Map<Asked, List<Message>> newest = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      newest.put(parts.get(i), found.get(i).messages());
    }
    return newest;
  }
}
