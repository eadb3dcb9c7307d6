package io.kodama.feature.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.StoredMessages.AuthorDay;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the usage statistics. Writes are idempotent, so any number of processes may record them.
 */
record UsageStore(ChatDatabase database) {

  static final Sql ERASE_USER = Sql.of("erase_user");
  static final List<Sql> EXPIRE =
      List.of(Sql.of("expire_days"), Sql.of("expire_activity"), Sql.of("expire_cursors"));
  private static final Sql LOCK_USAGE = Sql.of("lock_usage");
  private static final Sql LIST_USERS = Sql.of("list_users");
  private static final Sql LIST_USERS_WITH_UNRECORDED_USE =
      Sql.of("list_users_with_unrecorded_use");
  private static final Sql LIST_SESSION_USES = Sql.of("list_session_uses");
  private static final Sql ADD_ACTIVITY = Sql.of("add_activity");
  private static final Sql LIST_UNCOUNTED = Sql.of("list_uncounted");
  private static final Sql ADVANCE_CURSORS = Sql.of("advance_cursors");
  private static final Sql ADD_MESSAGES = Sql.of("add_messages");
  private static final Sql SAMPLE_STORAGE = Sql.of("sample_storage");
  private static final Sql LIST_DAYS = Sql.of("list_days");
  private static final Sql COUNT_ACTIVE_USERS = Sql.of("count_active_users");
  private static final Sql LIST_ACTIVE_DAYS = Sql.of("list_active_days");

  /** A time at which a user was active. */
  record Activity(UserId user, Instant at) {}

  /** One day in UTC. The sizes are null before the first sample. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Day(
      String date,
      long activeUsers,
      long messages,
      @Nullable Long fileBytes,
      @Nullable Long databaseBytes) {}

  List<UserId> listUsers() {
    return database.query(LIST_USERS).all(row -> new UserId(row.getLong(1)));
  }

  /** Returns the users who have used a session since they were last seen. */
  List<UserId> listUsersWithUnrecordedUse() {
    return database.query(LIST_USERS_WITH_UNRECORDED_USE).all(row -> new UserId(row.getLong(1)));
  }

  List<Activity> listSessionUses(List<UserId> users) {
    return database
        .query(LIST_SESSION_USES)
        .setLongs("user_ids", users, UserId::value)
        .all(row -> new Activity(new UserId(row.getLong(1)), SqlValues.instant(row, 2)));
  }

  /** Records when users were signed in or connected. */
  void addVisits(List<Activity> visits) {
    database.transact(
        "record active users",
        connection -> {
          LOCK_USAGE.on(connection).run();
          return addActivity(connection, visits, true);
        });
  }

  List<Range> listUncounted(int limit) {
    return database
        .query(LIST_UNCOUNTED)
        .set("limit", limit)
        .all(row -> new Range(new RoomId(row.getLong(1)), row.getLong(2), row.getLong(3)));
  }

  /** Counts the messages of these ranges and their authors, unless another process has done so. */
  void addMessages(List<Range> ranges, Map<AuthorDay, Long> messages) {
    database.transact(
        "count messages",
        connection -> {
          LOCK_USAGE.on(connection).run();
          Set<RoomId> claimed =
              Set.copyOf(
                  ADVANCE_CURSORS
                      .on(connection)
                      .setLongs("room_ids", ranges, range -> range.roomId().value())
                      .setLongs("afters", ranges, Range::after)
                      .setLongs("ends", ranges, Range::upTo)
                      .all(row -> new RoomId(row.getLong(1))));
          Map<Activity, Long> counts = new HashMap<>();
          messages.forEach(
              (key, count) -> {
                if (claimed.contains(key.room())) {
                  counts.merge(new Activity(key.author(), key.day()), count, Long::sum);
                }
              });
          List<Activity> authors = List.copyOf(counts.keySet());
          ADD_MESSAGES
              .on(connection)
              .setTimes("times", authors, Activity::at)
              .setLongs("counts", authors, counts::get)
              .update();
          // An imported or scheduled message does not show that its author was present.
          return addActivity(connection, authors, false);
        });
  }

  private static int addActivity(Connection connection, List<Activity> activity, boolean wasPresent)
      throws SQLException {
    return ADD_ACTIVITY
        .on(connection)
        .setLongs("user_ids", activity, item -> item.user().value())
        .setTimes("times", activity, Activity::at)
        .set("was_present", wasPresent)
        .update();
  }

  void sampleStorage(long fileBytes, Instant now) {
    database.write(SAMPLE_STORAGE).set("now", now).set("file_bytes", fileBytes).update();
  }

  /** Returns every day of the period that ends today, oldest first. */
  List<Day> listDays(int days, Instant now) {
    return database.query(LIST_DAYS).set("now", now).set("days", days).all(Query.mapTo(Day.class));
  }

  long countActiveUsers(int days, Instant now) {
    return database
        .query(COUNT_ACTIVE_USERS)
        .set("now", now)
        .set("days", days)
        .single(row -> row.getLong(1));
  }

  List<String> listActiveDays(UserId user) {
    return database.query(LIST_ACTIVE_DAYS).set("user_id", user).all(row -> row.getString(1));
  }
}
