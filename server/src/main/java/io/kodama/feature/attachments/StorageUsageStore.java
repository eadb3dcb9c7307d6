package io.kodama.feature.attachments;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tracks file storage usage and enforces quotas. Files under a legal hold count; generated
 * thumbnails do not. Thread-safe; calls block.
 *
 * <p>Triggers record every added or deleted file.
 */
public record StorageUsageStore(ChatDatabase database) {

  private static final Sql GET_USAGE = Sql.of("get_usage");
  private static final Sql AGGREGATE_USAGE = Sql.of("aggregate_usage");
  private static final Sql DELETE_EMPTY_USAGE = Sql.of("delete_empty_usage");
  private static final Sql DELETE_EXPIRED_RESERVATIONS = Sql.of("delete_expired_reservations");
  private static final Sql RESERVE_STORAGE = Sql.of("reserve_storage");
  private static final Sql RELEASE_RESERVATION = Sql.of("release_reservation");
  private static final int BATCH_SIZE = 10_000;

  public Usage totalUsage() {
    return readUsage("all", 0);
  }

  public Usage userUsage(UserId user) {
    return readUsage("person", user.value());
  }

  private Usage readUsage(String kind, long id) {
    return database
        .query(GET_USAGE)
        .set("kind", kind)
        .set("id", id)
        .one(row -> new Usage(row.getLong(1), row.getLong(2)))
        .orElseThrow(() -> new IllegalStateException("The aggregate query returned no row"));
  }

  /**
   * Reserves storage for an upload, replacing its previous reservation. The reservation ends when
   * the file is added to a {@link FileStore}, on {@link #release}, or when it expires.
   */
  public ReservationResult reserve(
      FileId file, UserId sender, ReservationRequest request, Quota quota) {
    return database
        .query(RESERVE_STORAGE)
        .set("file_id", file)
        .set("user_id", sender)
        .set("at_least", request.minBytes())
        .set("at_most", request.maxBytes())
        .set("seconds", request.timeToLive().toSeconds())
        .set("quota", quota.server())
        .set("quota_per_person", quota.user())
        .one(row -> readReservation(row, quota))
        .orElseThrow(() -> new IllegalStateException("The database function returned no row"));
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
    database.query(RELEASE_RESERVATION).set("file_id", file).update();
  }

  /**
   * Folds recent usage changes into the totals, which keeps queries cheap. Call it every few
   * seconds.
   */
  public void aggregate() {
    database.autocommit(
        "aggregate storage usage",
        connection -> {
          AGGREGATE_USAGE.on(connection).set("limit", BATCH_SIZE).update();
          DELETE_EMPTY_USAGE.on(connection).update();
          DELETE_EXPIRED_RESERVATIONS.on(connection).update();
          return true;
        });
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
