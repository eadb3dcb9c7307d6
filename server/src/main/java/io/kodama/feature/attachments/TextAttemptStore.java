package io.kodama.feature.attachments;

import io.kodama.model.FileId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files that are waiting for the extraction of their text. A claim returns at most one. */
record TextAttemptStore(Database database) {

  private static final Sql CLAIM_NEW = Sql.of("claim_new_file");
  private static final Sql CLAIM_RETRY = Sql.of("claim_retry");
  private static final Sql CLAIM_OUTDATED = Sql.of("claim_outdated_file");
  private static final Sql MEASURE_NEW = Sql.of("measure_new_files");
  private static final Sql MEASURE_RETRIES = Sql.of("measure_retries");
  private static final Sql MEASURE_OUTDATED = Sql.of("measure_outdated_files");
  private static final Sql END_ATTEMPT = Sql.of("end_attempt");
  private static final Sql AWAIT_VERDICT = Sql.of("await_clean_verdict");

  /** A claimed file. The first attempt has the number 1. */
  record Claim(
      FileId file,
      UserId sender,
      String name,
      String contentType,
      boolean isInfected,
      int attempt) {}

  /** Claims the newest file that has had no attempt. */
  List<Claim> claimNew(Instant leaseEnd, Set<UserId> busyUsers) {
    return database
        .query(CLAIM_NEW)
        .set("lease_end", leaseEnd)
        .setLongs("busy_users", busyUsers, UserId::value)
        .all(Query.mapTo(Claim.class));
  }

  List<Claim> claimRetry(Instant now, Instant leaseEnd, Set<UserId> busyUsers, boolean isScanning) {
    return database
        .query(CLAIM_RETRY)
        .set("now", now)
        .set("is_scanning", isScanning)
        .set("lease_end", leaseEnd)
        .setLongs("busy_users", busyUsers, UserId::value)
        .all(Query.mapTo(Claim.class));
  }

  /** Claims the newest file that older parsers have read, unless a new file is waiting. */
  List<Claim> claimOutdated(Instant leaseEnd) {
    return database.query(CLAIM_OUTDATED).set("lease_end", leaseEnd).all(Query.mapTo(Claim.class));
  }

  Backlog newFiles(Instant now) {
    return database.query(MEASURE_NEW).set("now", now).single(Backlog::read);
  }

  Backlog retries(Instant now, boolean isScanning) {
    return database
        .query(MEASURE_RETRIES)
        .set("now", now)
        .set("is_scanning", isScanning)
        .single(Backlog::read);
  }

  Backlog outdatedFiles(Instant now) {
    return database.query(MEASURE_OUTDATED).set("now", now).single(Backlog::read);
  }

  /** Removes a file from the queue until the virus scanner finds it clean or is turned off. */
  void awaitCleanVerdict(Claim claim) {
    database
        .query(AWAIT_VERDICT)
        .set("file_id", claim.file())
        .set("attempt", claim.attempt())
        .update();
  }

  /**
   * Ends an attempt, and locks its file. Returns false if the file was deleted or claimed again.
   *
   * @param retryAt null after the last attempt
   * @param isFinal false makes the file outdated after its last attempt
   */
  boolean end(Connection connection, Claim claim, @Nullable Instant retryAt, boolean isFinal)
      throws SQLException {
    return END_ATTEMPT
        .on(connection)
        .set("file_id", claim.file())
        .set("attempt", claim.attempt())
        .set("retry_at", retryAt)
        .set("is_final", isFinal)
        .updateAny();
  }
}
