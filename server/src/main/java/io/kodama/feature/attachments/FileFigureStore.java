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
 * Tracks file storage usage and enforces quotas. Files under a legal hold count; generated
 * thumbnails do not. Thread-safe; calls block.
 */
public final class FileFigureStore {

  // Tracks storage usage in PostgreSQL, where triggers record every added or deleted file.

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
   * Reserves storage for an upload, replacing its previous reservation. The reservation ends when
   * the file is added to a {@link FileStore}, on {@link #release}, or when it expires.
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

  /** If both quotas are exceeded, reports the one with less space remaining. */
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

  /** Releases the reservation of an abandoned upload. */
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

  /**
   * Folds recent usage changes into the totals, which keeps queries cheap. Call it every few
   * seconds.
   */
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

  /** The number of files and their total size. */
  public record Figures(long files, long bytes) {}

  /**
   * Storage quotas in bytes; 0 for unlimited.
   *
   * @param server the quota for all users together
   * @param person the quota for each uploader
   */
  public record Quota(long server, long person) {}

  /**
   * A request to reserve storage for a file.
   *
   * @param atLeast the file's size as far as it is known
   * @param atMost the preferred size of the reservation
   * @param time how long the reservation lasts if the caller crashes
   */
  public record Wanted(long atLeast, long atMost, Duration time) {}

  /** The result of {@link #hold}. */
  public sealed interface Held {

    /**
     * The storage is reserved.
     *
     * @param bytes the size of the file's reservation, at most the requested size
     */
    record Room(long bytes) implements Held {}

    /** Not enough storage is left. An earlier reservation for the file remains. */
    record Full(Whose whose, long quota, long left) implements Held {}
  }

  /** The quota that was exceeded. */
  public enum Whose {
    SERVER,
    PERSON
  }
}
