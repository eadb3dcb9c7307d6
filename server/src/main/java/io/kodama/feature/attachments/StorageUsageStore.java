package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.ChatDatabase;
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
public final class StorageUsageStore {

  // Tracks storage usage in PostgreSQL, where triggers record every added or deleted file.

  private static final Sql GET_USAGE = Sql.of(StorageUsageStore.class, "get_usage");
  private static final Sql AGGREGATE_USAGE = Sql.of(StorageUsageStore.class, "aggregate_usage");
  private static final Sql DELETE_EMPTY_USAGE =
      Sql.of(StorageUsageStore.class, "delete_empty_usage");
  private static final Sql DELETE_EXPIRED_RESERVATIONS =
      Sql.of(StorageUsageStore.class, "delete_expired_reservations");
  private static final Sql RESERVE_STORAGE = Sql.of(StorageUsageStore.class, "reserve_storage");
  private static final Sql RELEASE_RESERVATION =
      Sql.of(StorageUsageStore.class, "release_reservation");
  private static final int BATCH_SIZE = 10_000;

  private final ChatDatabase database;

  public StorageUsageStore(ChatDatabase database) {
    this.database = database;
  }

  public Usage totalUsage() {
    return readUsage("all", 0);
  }

  public Usage userUsage(UserId user) {
    return readUsage("person", user.value());
  }

  private Usage readUsage(String kind, long id) {
    return database.autocommit(
        "read how much room files take",
        connection -> {
          try (Query statement = GET_USAGE.on(connection)) {
            statement.set("kind", kind);
            statement.set("id", id);
            return statement
                .one(row -> new Usage(row.getLong(1), row.getLong(2)))
                .orElseThrow(() -> new IllegalStateException("a sum has one row"));
          }
        });
  }

  /**
   * Reserves storage for an upload, replacing its previous reservation. The reservation ends when
   * the file is added to a {@link FileStore}, on {@link #release}, or when it expires.
   */
  public ReservationResult reserve(
      FileId file, UserId sender, ReservationRequest request, Quota quota) {
    return database.autocommit(
        "hold room for file " + file,
        connection -> {
          try (Query statement = RESERVE_STORAGE.on(connection)) {
            statement.set("file_id", file.value());
            statement.set("user_id", sender.value());
            statement.set("at_least", request.minBytes());
            statement.set("at_most", request.maxBytes());
            statement.set("seconds", request.timeToLive().toSeconds());
            statement.set("quota", quota.server());
            statement.set("quota_per_person", quota.user());
            return statement
                .one(row -> readReservation(row, quota))
                .orElseThrow(() -> new IllegalStateException("the function answers once"));
          }
        });
  }

  /** If both quotas are exceeded, reports the one with less space remaining. */
  private static ReservationResult readReservation(ResultSet row, Quota quota) throws SQLException {
    long reserved = row.getLong(1);
    if (reserved >= 0) {
      return new ReservationResult.Reserved(reserved);
    }
    long serverRemaining = remainingBytes(SqlValues.longOrNull(row, 2));
    long userRemaining = remainingBytes(SqlValues.longOrNull(row, 3));
    return serverRemaining < userRemaining
        ? new ReservationResult.QuotaExceeded(QuotaScope.SERVER, quota.server(), serverRemaining)
        : new ReservationResult.QuotaExceeded(QuotaScope.PERSON, quota.user(), userRemaining);
  }

  private static long remainingBytes(@Nullable Long bytes) {
    return bytes == null ? Long.MAX_VALUE : Math.max(0, bytes);
  }

  /** Releases the reservation of an abandoned upload. */
  public void release(FileId file) {
    database.autocommit(
        "release the room of file " + file,
        connection -> {
          try (Query statement = RELEASE_RESERVATION.on(connection)) {
            statement.set("file_id", file.value());
            return statement.update();
          }
        });
  }

  /**
   * Folds recent usage changes into the totals, which keeps queries cheap. Call it every few
   * seconds.
   */
  public void aggregate() {
    database.autocommit(
        "add up the room of files",
        connection -> {
          try (Query statement = AGGREGATE_USAGE.on(connection)) {
            statement.set("limit", BATCH_SIZE);
            statement.update();
          }
          execute(connection, DELETE_EMPTY_USAGE);
          execute(connection, DELETE_EXPIRED_RESERVATIONS);
          return true;
        });
  }

  private static void execute(Connection connection, Sql sql) throws SQLException {
    try (Query statement = sql.on(connection)) {
      statement.update();
    }
  }

  /** The number of files and their total size. */
  public record Usage(long files, long bytes) {}

  /**
   * Storage quotas in bytes; 0 for unlimited.
   *
   * @param server the quota for all users together
   * @param user the quota for each uploader
   */
  public record Quota(long server, long user) {}

  /**
   * A request to reserve storage for a file.
   *
   * @param minBytes the file's size as far as it is known
   * @param maxBytes the preferred size of the reservation
   * @param timeToLive how long the reservation lasts if the caller crashes
   */
  public record ReservationRequest(long minBytes, long maxBytes, Duration timeToLive) {}

  /** The result of {@link #reserve}. */
  public sealed interface ReservationResult {

    /**
     * The storage is reserved.
     *
     * @param bytes the size of the file's reservation, at most the requested size
     */
    record Reserved(long bytes) implements ReservationResult {}

    /** Not enough storage is left. An earlier reservation for the file remains. */
    record QuotaExceeded(QuotaScope scope, long quota, long left) implements ReservationResult {}
  }

  /** The quota that was exceeded. */
  public enum QuotaScope {
    SERVER,
    PERSON
  }
}
