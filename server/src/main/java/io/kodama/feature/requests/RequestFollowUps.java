package io.kodama.feature.requests;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.MessagePosition;
import io.kodama.feature.notifications.store.RequestNotice;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.feature.requests.RequestEntry.State;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Examines the rows of {@code request_entries} that are due by the database's clock. It sends their
 * notifications, and returns the open parts of assignees who are gone.
 *
 * <p>Several processes may run it at once. A check ends by replacing the {@code check_at} that it
 * has read, in the transaction that queues the notifications. It therefore notifies once, and never
 * hides a change that happened in the meantime.
 */
record RequestFollowUps(
    Database database,
    MessageChangeStore changes,
    RequestNotifier notifier,
    RoomChangePublisher publisher,
    ItemGuard guard) {

  static final Job JOB =
      Job.delayed("request-follow-ups", Duration.ofSeconds(1)).skipping(TextKey.SKIPPED_REQUEST);

  /** The local time of the notification for a due date without a time. */
  private static final LocalTime MORNING = LocalTime.of(9, 0);

  private static final int BATCH_SIZE = 200;

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql LIST_DUE = Sql.of("list_due_checks");
  private static final Sql LOCK_ACTIVE_MEMBER = Sql.of("lock_active_member");
  private static final Sql FINISH = Sql.of("finish_check");
  private static final Sql HAND_OVER = Sql.of("hand_over");

  public record Check(
      MessagePosition position,
      RequestEntry entry,
      Instant since,
      @Nullable RequestNotice notice,
      @Nullable UserId actor,
      Instant checkAt,
      Instant now) {}

  void runOnce() {
    AtomicInteger processed = new AtomicInteger(BATCH_SIZE);
    while (processed.getAndSet(0) == BATCH_SIZE) {
      guard.run(
          database.query(LIST_DUE).set("limit", BATCH_SIZE).all(Query.mapTo(Check.class)),
          check ->
              "message %s/%s for user %s"
                  .formatted(
                      check.position().roomId(), check.position().seq(), check.entry().userId()),
          due -> {
            due.forEach(this::process);
            processed.addAndGet(due.size());
          },
          skipped -> skipped.forEach(this::drop));
    }
  }

  Backlog backlog(Instant now) {
    return database.query(GET_BACKLOG).set("now", now).single(Backlog::read);
  }

  private void process(Check check) {
    if (!database.transact("follow up a request", connection -> followUp(connection, check))) {
      returnToRequester(check);
    }
  }

  /** Returns false, and leaves the check due, if the entry belongs to an assignee who is gone. */
  private boolean followUp(Connection connection, Check check) throws SQLException {
    RequestEntry entry = check.entry();
    boolean isActive =
        LOCK_ACTIVE_MEMBER
            .on(connection)
            .set("room_id", check.position().roomId())
            .set("user_id", entry.userId())
            .one(row -> row.getBoolean(1))
            .orElse(false);
    if (!isActive && entry.state() == State.OWED) {
      return false;
    }
    Instant dueAt =
        entry.state() == State.OWED && entry.dueAt() != null
            ? dueTime(entry.dueAt(), entry.isAllDay(), notifier.zoneOf(connection, entry.userId()))
            : null;
    boolean isPending = dueAt != null && dueAt.isAfter(check.now());
    boolean isDue = dueAt != null && !isPending && dueAt.isAfter(check.since());
    if (!finish(connection, check, isPending ? dueAt : null, isDue)) {
      return true;
    }
    if (!isActive && entry.state() == State.RETURNED) {
      bind(HAND_OVER.on(connection), check).run();
    }
    RequestNotice notice = check.notice();
    if (notice == RequestNotice.RETURNED) {
      notify(connection, check, notice, null);
    } else if (notice != null && !entry.userId().equals(check.actor())) {
      notify(connection, check, notice, check.actor());
    }
    if (isDue) {
      notify(connection, check, RequestNotice.DUE, check.actor());
    }
    return true;
  }

  /** Returns when an assignee in this time zone is notified that a request is due. */
  static Instant dueTime(Instant dueAt, boolean isAllDay, ZoneId zone) {
    return isAllDay
        ? LocalDate.ofInstant(dueAt, ZoneOffset.UTC).atTime(MORNING).atZone(zone).toInstant()
        : dueAt;
  }

  private void notify(
      Connection connection, Check check, RequestNotice notice, @Nullable UserId actor)
      throws SQLException {
    notifier.enqueue(connection, notice, check.position(), List.of(check.entry().userId()), actor);
  }

  /** The change deletes the entry. If the message lacks the open part, only the check ends. */
  private void returnToRequester(Check check) {
    MessagePosition at = check.position();
    ChangeRequest change =
        new ChangeRequest(
            at.roomId(),
            at.seq(),
            check.entry().userId(),
            new Change.ReturnRequest(),
            false,
            Instant.EPOCH,
            check.now().truncatedTo(ChronoUnit.MILLIS));
    if (changes.apply(List.of(change)).getFirst() instanceof Outcome.Done(Message message)) {
      publisher.publishSignal(
          new RoomSignal.MessagesChanged(at.roomId(), message.revision().rev()));
    }
    drop(check);
  }

  private void drop(Check check) {
    database.transact("end a check", connection -> finish(connection, check, null, false));
  }

  private static boolean finish(
      Connection connection, Check check, @Nullable Instant nextAt, boolean isDue)
      throws SQLException {
    return bind(FINISH.on(connection), check)
        .set("check_at", check.checkAt())
        .set("next_at", nextAt)
        .set("is_due", isDue)
        .updateAny();
  }

  private static Query bind(Query statement, Check check) {
    return statement
        .set("room_id", check.position().roomId())
        .set("seq", check.position().seq())
        .set("assignee_id", check.entry().assigneeId());
  }
}
