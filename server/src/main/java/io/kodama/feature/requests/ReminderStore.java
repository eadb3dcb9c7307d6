package io.kodama.feature.requests;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Queues reminders, and limits them to one per message and day. */
record ReminderStore(Database database, RequestNotifier notifier) {

  private static final Duration INTERVAL = Duration.ofDays(1);

  private static final Sql INDEX_ANNOUNCEMENT = Sql.of("index_announcement");
  private static final Sql LOCK = Sql.of("lock_request");
  private static final Sql LIST_OPEN_ASSIGNEES = Sql.of("list_open_assignees");
  private static final Sql LIST_UNCONFIRMED = Sql.of("list_unconfirmed_members");
  private static final Sql RECORD = Sql.of("record_reminder");

  sealed interface Result {
    record Sent(int count) implements Result {}

    record TooSoon(Duration retryAfter) implements Result {}

    record TooMany() implements Result {}
  }

  Result remind(Message message, UserId by, int maxUsers, Instant now) {
    return database.transact(
        "remind of a request", connection -> remind(connection, message, by, maxUsers, now));
  }

  private Result remind(
      Connection connection, Message message, UserId by, int maxUsers, Instant now)
      throws SQLException {
    boolean isAnnouncement = message.extras().request() == null;
    if (isAnnouncement) {
      bind(INDEX_ANNOUNCEMENT.on(connection), message)
          .set("user_id", message.userId())
          .set("since", message.timestamp())
          .run();
    }
    Instant allowedAt =
        bind(LOCK.on(connection), message)
            .one(row -> SqlValues.instant(row, 1).plus(INTERVAL))
            .orElse(now);
    if (allowedAt.isAfter(now)) {
      return new Result.TooSoon(Duration.between(now, allowedAt));
    }
    Query list =
        isAnnouncement
            ? LIST_UNCONFIRMED.on(connection).set("author_id", message.userId())
            : LIST_OPEN_ASSIGNEES.on(connection);
    List<UserId> users =
        bind(list, message).set("user_id", by).all(row -> new UserId(row.getLong(1)));
    if (users.size() > maxUsers) {
      return new Result.TooMany();
    }
    if (!users.isEmpty()) {
      bind(RECORD.on(connection), message)
          .set("now", now)
          .setLongs("user_ids", users, UserId::value)
          .run();
      notifier.enqueue(connection, RequestNotice.REMINDER, MessagePosition.of(message), users, by);
    }
    return new Result.Sent(users.size());
  }

  private static Query bind(Query statement, Message message) {
    return statement.set("room_id", message.roomId()).set("seq", message.seq());
  }
}
