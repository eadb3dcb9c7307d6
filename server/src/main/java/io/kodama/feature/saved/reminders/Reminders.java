package io.kodama.feature.saved.reminders;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.StateChange;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.telemetry.Meter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Sends the reminders that are due by the database's clock. One transaction removes a reminder and
 * queues its push notification, so several processes may run this at once.
 *
 * @param delays records {@link #DELAY}
 */
public record Reminders(
    Database database,
    RoomChangePublisher publisher,
    ItemGuard guard,
    InstantSource clock,
    Consumer<Duration> delays) {

  public static final Meter.Histogram DELAY =
      new Meter.Histogram(
          "kodama.reminder.delay",
          "Time from when a reminder is due until its notification is queued");

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql LIST_DUE = Sql.of("list_due_reminders");
  private static final Sql TAKE_DUE = Sql.of("take_due_reminders");
  private static final int BATCH_SIZE = 200;

  private record Reminder(UserId user, RoomId room, long seq, Instant dueAt) {
    static Reminder read(ResultSet row) throws SQLException {
      return new Reminder(
          new UserId(row.getLong(1)),
          new RoomId(row.getLong(2)),
          row.getLong(3),
          SqlValues.instant(row, 4));
    }
  }

  public void runOnce() {
    AtomicInteger taken = new AtomicInteger(BATCH_SIZE);
    while (taken.getAndSet(0) == BATCH_SIZE) {
      guard.run(
          database.query(LIST_DUE).set("limit", BATCH_SIZE).all(Reminder::read),
          reminder ->
              "message %s/%s for user %s"
                  .formatted(reminder.room(), reminder.seq(), reminder.user()),
          due -> taken.addAndGet(send(due, true)),
          skipped -> taken.addAndGet(send(skipped, false)));
    }
  }

  /** Returns the number of reminders that no other process had taken. */
  private int send(List<Reminder> due, boolean isPushed) {
    List<Reminder> sent =
        database.transact("send reminders", connection -> take(connection, due, isPushed));
    sent.forEach(reminder -> delays.accept(Duration.between(reminder.dueAt(), clock.instant())));
    for (UserId user : sent.stream().map(Reminder::user).distinct().toList()) {
      publisher.publishStateChange(user, StateChange.Topic.SAVED, null);
      publisher.publishStateChange(user, StateChange.Topic.REMINDERS, null);
    }
    return sent.size();
  }

  private List<Reminder> take(Connection connection, List<Reminder> due, boolean isPushed)
      throws SQLException {
    List<Reminder> taken =
        TAKE_DUE
            .on(connection)
            .setLongs("user_ids", due, reminder -> reminder.user().value())
            .setLongs("room_ids", due, reminder -> reminder.room().value())
            .setLongs("seqs", due, Reminder::seq)
            .all(Reminder::read);
    if (isPushed) {
      for (Reminder reminder : taken) {
        DirectPushStore.enqueueReminder(
            connection, reminder.user(), reminder.room(), reminder.seq(), clock.instant());
      }
    }
    return taken;
  }

  public Backlog backlog(Instant now) {
    return database.query(GET_BACKLOG).set("now", now).single(Backlog::read);
  }
}
