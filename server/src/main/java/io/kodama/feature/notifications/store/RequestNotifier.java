package io.kodama.feature.notifications.store;

import io.kodama.core.store.MessagePosition;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues the push notifications and emails of requests in the caller's transaction. They follow the
 * rules of a mention: muted rooms and blocked users cause none, and quiet hours postpone them.
 *
 * @param emailDelay empty while the server sends no email for missed messages
 */
public record RequestNotifier(Supplier<Optional<Duration>> emailDelay, InstantSource clock) {

  private static final Sql LIST_RECIPIENTS = Sql.of("list_request_recipients");
  private static final Sql ENQUEUE_PUSHES = Sql.of("enqueue_request_pushes");
  private static final Sql ENQUEUE_EMAILS = Sql.of("enqueue_request_emails");
  private static final Sql FIND_ZONE = Sql.of("find_time_zone");

  private record Recipient(UserId user, Instant pushAt) {}

  /** Notifies the new owner of a paused series, who must resume or stop it. */
  public void enqueuePausedSeries(Connection connection, RoomId room, UserId owner)
      throws SQLException {
    enqueue(
        connection,
        RequestNotice.SERIES_PAUSED,
        new MessagePosition(room, 0),
        List.of(owner),
        null);
  }

  /**
   * @param actor the user who caused the notification, if any
   */
  public void enqueue(
      Connection connection,
      RequestNotice notice,
      MessagePosition message,
      List<UserId> users,
      @Nullable UserId actor)
      throws SQLException {
    Instant now = clock.instant();
    List<Recipient> recipients =
        LIST_RECIPIENTS
            .on(connection)
            .set("room_id", message.roomId())
            .set("seq", message.seq())
            .set("is_new", notice == RequestNotice.SENT)
            .setLongs("user_ids", users, UserId::value)
            .setOrNull("actor_id", actor == null ? null : actor.value())
            .set("now", now)
            .all(
                row -> {
                  Instant earliest = SqlValues.instant(row, "earliest");
                  QuietHours quiet = DeviceStore.readQuietHours(row);
                  return new Recipient(
                      new UserId(row.getLong("user_id")),
                      quiet == null ? earliest : quiet.endAt(earliest).orElse(earliest));
                });
    if (recipients.isEmpty()) {
      return;
    }
    ENQUEUE_PUSHES
        .on(connection)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .set("notice", notice)
        .setLongs("user_ids", recipients, recipient -> recipient.user().value())
        .setTimes("times", recipients, Recipient::pushAt)
        .run();
    Duration delay = emailDelay.get().orElse(null);
    if (delay != null) {
      ENQUEUE_EMAILS
          .on(connection)
          .set("room_id", message.roomId())
          .set("seq", message.seq())
          .set("notice", notice)
          .setLongs("user_ids", recipients, recipient -> recipient.user().value())
          .set("due_at", now.plus(delay))
          .run();
    }
  }

  /** Returns the time zone of the user's device, working hours or quiet hours, or else UTC. */
  public ZoneId zoneOf(Connection connection, UserId user) throws SQLException {
    return FIND_ZONE.on(connection).set("user_id", user).single(row -> ZoneId.of(row.getString(1)));
  }
}
