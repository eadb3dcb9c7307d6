package io.kodama.feature.scheduled;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.scheduled.repeat.DaysOff;
import io.kodama.feature.scheduled.repeat.RepeatRule;
import io.kodama.feature.scheduled.repeat.RepeatRule.Occurrence;
import io.kodama.model.MessageKey;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves each series to its next occurrence, by the database's clock. The transaction that does so
 * adds the due occurrence as an ordinary scheduled message, whose client ID is derived from the
 * series and the rule's date. Any number of processes can therefore run this, and a restored
 * database or a clock that is set back causes no duplicate. Thread-safe and blocking.
 */
final class SeriesTimer {

  private static final Sql LOCK_DUE = Sql.of("lock_due_series");
  private static final Sql INSERT_OCCURRENCE = Sql.of("insert_occurrence");
  private static final Sql CANCEL_OCCURRENCES = Sql.of("cancel_occurrences");
  private static final Sql MOVE = Sql.of("move_series");
  private static final Sql LIST_PENDING = Sql.of("list_pending_series");

  private record Series(ScheduledMessage row, SeriesPosition position, Instant now) {

    /** A position that is more than a day ahead was stored under a wrong clock, and is ignored. */
    static Series read(ResultSet result) throws SQLException {
      ScheduledMessage row = ScheduledMessage.read(result);
      RepeatRule rule = Objects.requireNonNull(row.repeat()).toRule();
      Instant now = SqlValues.instant(result, "now");
      Instant after = SqlValues.instant(result, "repeat_after");
      return new Series(
          row,
          after.isAfter(now.plus(Duration.ofDays(1)))
              ? new SeriesPosition(rule, now, null)
              : new SeriesPosition(rule, after, result.getObject("repeat_date", LocalDate.class)),
          now);
    }
  }

  private final Database database;
  private final Supplier<DaysOff> daysOff;
  private final Consumer<UserId> onChange;
  private @Nullable DaysOff applied;

  /**
   * @param onChange called with each user whose series {@link #applyDaysOff} has moved
   */
  SeriesTimer(Database database, Supplier<DaysOff> daysOff, Consumer<UserId> onChange) {
    this.database = database;
    this.daysOff = daysOff;
    this.onChange = onChange;
  }

  /**
   * Computes all pending occurrences again, if the days off have changed or this is the first call.
   * The first call also applies a new configuration file and new time zone rules.
   */
  synchronized void applyDaysOff() {
    DaysOff current = daysOff.get();
    if (current.equals(applied)) {
      return;
    }
    for (Series series : database.query(LIST_PENDING).all(Series::read)) {
      Optional<Instant> next = series.position().next(series.now(), current);
      if (!next.equals(Optional.of(series.row().sendAt()))) {
        database.autocommit(
            "reschedule a series",
            connection -> move(connection, series.row(), series.position(), next));
        onChange.accept(series.row().key().userId());
      }
    }
    applied = current;
  }

  /** Returns false if the series is no longer due, or another process is advancing it. */
  synchronized boolean advance(ScheduledMessage due) {
    DaysOff current = daysOff.get();
    return database.transact(
        "advance a series",
        connection -> {
          Optional<Series> series =
              LOCK_DUE
                  .on(connection)
                  .set("scheduled_id", due.id())
                  .set("user_id", due.key().userId())
                  .one(Series::read);
          return series.isPresent() && advance(connection, series.get(), current);
        });
  }

  private static boolean advance(Connection connection, Series series, DaysOff daysOff)
      throws SQLException {
    SeriesPosition position = series.position();
    Optional<Occurrence> due = position.latestDue(series.row().sendAt(), series.now(), daysOff);
    if (due.isPresent()) {
      addOccurrence(connection, series.row(), position.rule(), due.get());
      position = position.after(due.get());
    }
    return move(connection, series.row(), position, position.next(series.now(), daysOff));
  }

  /** Replaces any earlier occurrence that has failed or is still waiting. */
  private static void addOccurrence(
      Connection connection, ScheduledMessage series, RepeatRule rule, Occurrence occurrence)
      throws SQLException {
    MessageKey key = series.key();
    String name =
        "%s %s %s %s".formatted(key.clientId(), occurrence.date(), rule.time(), rule.zone());
    UUID clientId = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    ObjectNode body = SeriesBody.occurrence(series, occurrence.at(), clientId);
    cancelOccurrences(connection, series, clientId);
    INSERT_OCCURRENCE
        .on(connection)
        .set("scheduled_id", series.id())
        .set("room_id", key.roomId())
        .set("user_id", key.userId())
        .set("client_id", clientId.toString())
        .set("send_at", occurrence.at())
        .set("body", body.toString())
        .update();
  }

  /** Cancels the unsent occurrences of a series, except the one with the client ID {@code kept}. */
  static void cancelOccurrences(Connection connection, ScheduledMessage series, @Nullable UUID kept)
      throws SQLException {
    CANCEL_OCCURRENCES
        .on(connection)
        .set("scheduled_id", series.id())
        .set("kept_id", kept == null ? null : kept.toString())
        .update();
  }

  private static boolean move(
      Connection connection, ScheduledMessage series, SeriesPosition to, Optional<Instant> next)
      throws SQLException {
    return MOVE.on(connection)
        .set("scheduled_id", series.id())
        .set("version", series.version())
        .set("next", next.orElse(null))
        .set("after", to.after())
        .set("last_date", to.lastDate() == null ? null : to.lastDate().toString())
        .updateAny();
  }
}
