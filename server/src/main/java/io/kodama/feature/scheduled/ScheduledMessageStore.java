package io.kodama.feature.scheduled;

import io.kodama.feature.scheduled.SeriesPlanner.Plan;
import io.kodama.model.FileId;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlParameters;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Each user's scheduled messages. {@link DueMessageStore} has the statements for sending them. */
record ScheduledMessageStore(Database database) {

  static final int MAX_UNSENT = 500;

  static final Sql DELETE_FINISHED = Sql.of("delete_finished");
  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql LOCK_USER = Sql.of("lock_user_schedule");
  private static final Sql COUNT_OTHER_UNSENT = Sql.of("count_other_unsent");
  private static final Sql INSERT = Sql.of("insert_scheduled");
  private static final Sql FIND = Sql.of("find_scheduled");
  private static final Sql FIND_BY_KEY = Sql.of("find_scheduled_by_key");
  private static final Sql LIST = Sql.of("list_scheduled");
  private static final Sql EDIT = Sql.of("edit_scheduled");
  private static final Sql LIST_SERIES = Sql.of("list_room_series");
  private static final Sql FIND_SERIES = Sql.of("find_room_series");
  private static final Sql TAKE_OVER = Sql.of("take_over_series");
  private static final Sql CANCEL = Sql.of("cancel_scheduled");

  /** The last row's time in epoch milliseconds, and its id. */
  private static final Pattern CURSOR = Pattern.compile("(\\d{1,14})-(\\d{1,18})");

  sealed interface WriteResult {
    record Written(ScheduledMessage message) implements WriteResult {}

    /** The user already has {@link #MAX_UNSENT} waiting or failed messages. */
    record TooMany() implements WriteResult {}

    /** The message was concurrently created, sent or cancelled, or its room was deleted. */
    record Conflict() implements WriteResult {}
  }

  WriteResult add(MessageKey key, Instant sendAt, String body, List<FileId> files) {
    return writeWithinLimit(
        key,
        true,
        connection ->
            bind(INSERT.on(connection), key)
                .set("send_at", sendAt)
                .set("body", body)
                .setLongs("file_ids", files, FileId::value)
                .one(ScheduledMessage::read));
  }

  /**
   * Changes the values that are not null, and makes a failed message wait again.
   *
   * @param plan restarts a series
   */
  WriteResult edit(
      ScheduledMessage message,
      @Nullable String content,
      @Nullable Instant sendAt,
      @Nullable Plan plan) {
    return writeWithinLimit(
        message.key(), false, connection -> edit(connection, message, content, sendAt, plan));
  }

  private static Optional<ScheduledMessage> edit(
      Connection connection,
      ScheduledMessage message,
      @Nullable String content,
      @Nullable Instant sendAt,
      @Nullable Plan plan)
      throws SQLException {
    return EDIT.on(connection)
        .set("scheduled_id", message.id())
        .set("user_id", message.key().userId())
        .set("content", content)
        .set("send_at", plan == null ? sendAt : plan.next().getFirst())
        .set("repeat", plan == null ? null : SeriesBody.toJson(plan.repeat()).toString())
        .one(ScheduledMessage::read);
  }

  /** Stores the new sender and body of a series. */
  WriteResult takeOver(ScheduledMessage adopted, @Nullable Plan plan, Database.Work<?> audit) {
    return writeWithinLimit(
        adopted.key(),
        true,
        connection -> {
          if (!bind(TAKE_OVER.on(connection), adopted.key())
              .set("scheduled_id", adopted.id())
              .set("body", adopted.body())
              .updateAny()) {
            return Optional.empty();
          }
          audit.run(connection);
          return edit(connection, adopted, null, null, plan);
        });
  }

  private WriteResult writeWithinLimit(
      MessageKey key, boolean isNew, Database.Work<Optional<ScheduledMessage>> write) {
    return database.transact(
        "schedule a message",
        connection -> {
          LOCK_USER.on(connection).set("user_id", key.userId()).run();
          long unsent =
              bind(COUNT_OTHER_UNSENT.on(connection), key)
                  .set("is_new", isNew)
                  .single(row -> row.getLong(1));
          if (unsent >= MAX_UNSENT) {
            return new WriteResult.TooMany();
          }
          return write
              .run(connection)
              .<WriteResult>map(WriteResult.Written::new)
              .orElseGet(WriteResult.Conflict::new);
        });
  }

  /** Returns true if the message is now cancelled, and false if it has been sent. */
  boolean cancel(ScheduledMessage message) {
    return cancel(message, _ -> true);
  }

  boolean cancel(ScheduledMessage message, Database.Work<?> audit) {
    if (message.repeat() == null) {
      return database.query(CANCEL).set("scheduled_id", message.id()).updateAny();
    }
    return database.transact(
        "stop a series",
        connection -> {
          boolean stopped = CANCEL.on(connection).set("scheduled_id", message.id()).updateAny();
          // A separate statement also sees an occurrence that was added while the first waited.
          SeriesTimer.cancelOccurrences(connection, message, null);
          audit.run(connection);
          return stopped;
        });
  }

  Optional<ScheduledMessage> findSeries(RoomId room, long id) {
    return database
        .query(FIND_SERIES)
        .set("room_id", room)
        .set("scheduled_id", id)
        .one(ScheduledMessage::read);
  }

  /** Lists the series of a room, newest first. */
  Slice<ScheduledMessage> listSeries(RoomId room, @Nullable String cursor, int limit) {
    long before = KeysetPagination.upperBound(cursor);
    return ReadBudget.fit(
        limit,
        size ->
            KeysetPagination.slice(
                database
                    .query(LIST_SERIES)
                    .set("room_id", room)
                    .set("before", before)
                    .set("limit", size + 1)
                    .all(ScheduledMessage::read),
                size,
                ScheduledMessage::id));
  }

  Optional<ScheduledMessage> find(UserId user, long id) {
    return database
        .query(FIND)
        .set("user_id", user)
        .set("scheduled_id", id)
        .one(ScheduledMessage::read);
  }

  Optional<ScheduledMessage> find(MessageKey key) {
    return bind(database.query(FIND_BY_KEY), key).one(ScheduledMessage::read);
  }

  /**
   * Lists a user's waiting and failed messages, soonest first.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  Slice<ScheduledMessage> list(UserId user, @Nullable String cursor, int limit) {
    return list(user, ScheduleFilter.ALL, cursor, limit);
  }

  Slice<ScheduledMessage> list(
      UserId user, ScheduleFilter filter, @Nullable String cursor, int limit) {
    return ReadBudget.fit(limit, size -> readPage(user, filter, cursor, size));
  }

  private Slice<ScheduledMessage> readPage(
      UserId user, ScheduleFilter filter, @Nullable String cursor, int limit) {
    Matcher after = CURSOR.matcher(cursor == null ? "0-0" : cursor);
    if (!after.matches()) {
      throw new UnknownCursorException();
    }
    List<ScheduledMessage> rows =
        database
            .query(LIST)
            .set("user_id", user)
            .set("room_id", filter.room() == null ? 0 : filter.room().value())
            .set("oldest", filter.oldest())
            .set("latest", filter.latest())
            .set("after_time", Instant.ofEpochMilli(Long.parseLong(after.group(1))))
            .set("after_id", Long.parseLong(after.group(2)))
            .set("limit", limit + 1)
            .all(ScheduledMessage::read);
    if (rows.size() <= limit) {
      return new Slice<>(rows, null);
    }
    ScheduledMessage last = rows.get(limit - 1);
    return new Slice<>(rows.subList(0, limit), last.sendAt().toEpochMilli() + "-" + last.id());
  }

  private static <Q extends SqlParameters<Q>> Q bind(Q query, MessageKey key) {
    return query
        .set("room_id", key.roomId())
        .set("user_id", key.userId())
        .set("client_id", key.clientId().toString());
  }
}
