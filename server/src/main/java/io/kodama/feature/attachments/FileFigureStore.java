package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How much room files take, and who may have more of it. What is under a legal hold counts; smaller
 * pictures that the server makes do not. Any thread; blocks.
 */
public final class FileFigureStore {

  // How much room files take, on PostgreSQL, where triggers note each that comes or goes.

  private static final Sql FIGURES = Sql.of("file_figures", "figures");
  private static final Sql ADD_UP = Sql.of("file_figures", "add_up");
  private static final Sql FORGET_EMPTY = Sql.of("file_figures", "forget_empty");
  private static final Sql FORGET_LATE = Sql.of("file_figures", "forget_late");
  private static final Sql HOLD = Sql.of("file_figures", "hold_room");
  private static final Sql RELEASE = Sql.of("file_figures", "release_room");
  private static final int AT_ONCE = 10_000;

  private final PostgresDatabase database;

  public FileFigureStore(PostgresDatabase database) {
    this.database = database;
  }

  public Figures all() {
    return figures("all", 0);
  }

  public Figures ofPerson(UserId person) {
    return figures("person", person.value());
  }

  private Figures figures(String kind, long id) {
    return database.autocommit(
        "read how much room files take",
        connection -> {
          try (Query statement = FIGURES.on(connection)) {
            statement.set("kind", kind);
            statement.set("id", id);
            return statement
                .one(row -> new Figures(row.getLong(1), row.getLong(2)))
                .orElseThrow(() -> new IllegalStateException("a sum has one row"));
          }
        });
  }

  /**
   * Holds room for a file on its way, instead of what was held for it before. It ends when the file
   * is added to a {@link FileStore}, with {@link #release}, and by itself after its time.
   */
  public Held hold(FileId file, UserId sender, Wanted wanted, Quota quota) {
    return database.autocommit(
        "hold room for file " + file,
        connection -> {
          try (Query statement = HOLD.on(connection)) {
            statement.set("file_id", file.value());
            statement.set("user_id", sender.value());
            statement.set("at_least", wanted.atLeast());
            statement.set("at_most", wanted.atMost());
            statement.set("seconds", wanted.time().toSeconds());
            statement.set("quota", quota.server());
            statement.set("quota_per_person", quota.person());
            return statement
                .one(row -> held(row, quota))
                .orElseThrow(() -> new IllegalStateException("the function answers once"));
          }
        });
  }

  /** Of two quotas that it does not fit in, the one with less left counts. */
  private static Held held(ResultSet row, Quota quota) throws SQLException {
    long got = row.getLong(1);
    if (got >= 0) {
      return new Held.Room(got);
    }
    long ofServer = left(SqlValues.longOrNull(row, 2));
    long ofPerson = left(SqlValues.longOrNull(row, 3));
    return ofServer < ofPerson
        ? new Held.Full(Whose.SERVER, quota.server(), ofServer)
        : new Held.Full(Whose.PERSON, quota.person(), ofPerson);
  }

  private static long left(@Nullable Long bytes) {
    return bytes == null ? Long.MAX_VALUE : Math.max(0, bytes);
  }

  /** The file does not come. */
  public void release(FileId file) {
    database.autocommit(
        "release the room of file " + file,
        connection -> {
          try (Query statement = RELEASE.on(connection)) {
            statement.set("file_id", file.value());
            return statement.update();
          }
        });
  }

  /** Adds up what came and went, so that asking stays cheap. To be called every few seconds. */
  public void addUp() {
    database.autocommit(
        "add up the room of files",
        connection -> {
          try (Query statement = ADD_UP.on(connection)) {
            statement.set("limit", AT_ONCE);
            statement.update();
          }
          run(connection, FORGET_EMPTY);
          run(connection, FORGET_LATE);
          return true;
        });
  }

  private static void run(Connection connection, Sql sql) throws SQLException {
    try (Query statement = sql.on(connection)) {
      statement.update();
    }
  }

  /** How many files there are, and how many bytes they have together. */
  public record Figures(long files, long bytes) {}

  /**
   * How many bytes may be kept; 0: any number.
   *
   * @param server by everybody together
   * @param person by each who sends
   */
  public record Quota(long server, long person) {}

  /**
   * How much room a file wants.
   *
   * @param atLeast how many bytes it has, as far as they are known
   * @param atMost how many would be good to have
   * @param time for how long it is held, in case whoever asked dies
   */
  public record Wanted(long atLeast, long atMost, Duration time) {}

  /** What came of {@link #hold}. */
  public sealed interface Held {

    /**
     * @param bytes what is held for the file now, as much as was asked for at most
     */
    record Room(long bytes) implements Held {}

    /** There is less than was asked for. What was held for the file before still is. */
    record Full(Whose whose, long quota, long left) implements Held {}
  }

  /** Whose quota it is that something does not fit in. */
  public enum Whose {
    SERVER,
    PERSON
  }
}
