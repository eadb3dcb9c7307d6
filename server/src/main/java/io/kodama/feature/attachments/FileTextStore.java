package io.kodama.feature.attachments;

import io.kodama.model.FileId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.jobs.Backlog;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The extracted text of files, and the files that are waiting for extraction. */
record FileTextStore(Database database) {

  private static final Sql CLAIM_NEW = Sql.of("claim_new_file");
  private static final Sql CLAIM_RETRY = Sql.of("claim_retry");
  private static final Sql MEASURE_NEW = Sql.of("measure_new_files");
  private static final Sql MEASURE_RETRIES = Sql.of("measure_retries");
  private static final Sql END_ATTEMPT = Sql.of("end_attempt");
  private static final Sql AWAIT_VERDICT = Sql.of("await_clean_verdict");
  private static final Sql LOCK_NUMBERS = Sql.of("lock_text_numbers");
  private static final Sql SAVE = Sql.of("save_text");

  /** A claimed file. The first attempt has the number 1. */
  record Claim(FileId file, String name, String contentType, boolean isInfected, int attempt) {}

  /** Claims the newest file that has had no attempt, if there is one. */
  List<Claim> claimNew(Instant leaseEnd) {
    return database.query(CLAIM_NEW).set("lease_end", leaseEnd).all(Query.mapTo(Claim.class));
  }

  /** Claims at most one file. */
  List<Claim> claimRetry(Instant now, Instant leaseEnd, boolean isScanning) {
    return database
        .query(CLAIM_RETRY)
        .set("now", now)
        .set("is_scanning", isScanning)
        .set("lease_end", leaseEnd)
        .all(Query.mapTo(Claim.class));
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

  /** Removes a file from the queue until the virus scanner finds it clean or is turned off. */
  void awaitCleanVerdict(Claim claim) {
    database
        .query(AWAIT_VERDICT)
        .set("file_id", claim.file())
        .set("attempt", claim.attempt())
        .update();
  }

  /**
   * Ends an attempt. Its text replaces that of an earlier attempt, unless it has fewer passages.
   *
   * @param retryAt null after the last attempt
   */
  void finish(Claim claim, DocumentText text, @Nullable Instant retryAt) {
    database.transact(
        "save_file_text",
        connection -> {
          // Locks the file first, so that no transaction waits for a file with the global lock.
          boolean isCurrent =
              END_ATTEMPT
                  .on(connection)
                  .set("file_id", claim.file())
                  .set("attempt", claim.attempt())
                  .set("retry_at", retryAt)
                  .updateAny();
          if (isCurrent && !text.isEmpty()) {
            LOCK_NUMBERS.on(connection).run();
            SAVE.on(connection)
                .set("file_id", claim.file())
                .setTexts("passages", text.passages(), passage -> passage)
                .setLongs("pages", text.pages(), Integer::longValue)
                .update();
          }
          return isCurrent;
        });
  }
}
