package io.kodama.feature.ldap;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The lease that lets one process sync at a time, and the latest reports. Leases use the database's
 * clock.
 */
record SyncStateStore(Database database) {
  /** How long the lease of a crashed process blocks the others. */
  static final Duration LEASE = Duration.ofMinutes(1);

  private static final Sql FIND = Sql.of("find_state");
  private static final Sql ACQUIRE = Sql.of("acquire_lease");
  private static final Sql RENEW = Sql.of("renew_lease");
  private static final Sql FINISH = Sql.of("finish_sync");
  private static final Sql REQUEST = Sql.of("request_sync");

  /**
   * @param syncedAt null if a sync is due regardless of the interval
   */
  record SyncState(
      boolean running,
      @Nullable SyncReport lastSync,
      @Nullable SyncReport lastDryRun,
      @Nullable Instant syncedAt) {}

  SyncState find() {
    return database
        .query(FIND)
        .one(
            row ->
                new SyncState(
                    row.getBoolean(1),
                    SyncReport.fromJson(row.getString(2)),
                    SyncReport.fromJson(row.getString(3)),
                    SqlValues.instantOrNull(row, 4)))
        .orElse(new SyncState(false, null, null, null));
  }

  /** Returns a new lease, unless a sync is running or has finished after the given time. */
  Optional<String> acquire(@Nullable Instant syncedBefore) {
    String lease = UUID.randomUUID().toString();
    return database
            .query(ACQUIRE)
            .set("owner", lease)
            .set("seconds", LEASE.toSeconds())
            .set("synced_before", syncedBefore)
            .updateAny()
        ? Optional.of(lease)
        : Optional.empty();
  }

  /** Extends a lease, and throws if another process has taken over. */
  void renew(String lease) {
    if (!database.query(RENEW).set("owner", lease).set("seconds", LEASE.toSeconds()).updateAny()) {
      throw new IllegalStateException("Another process has taken over the LDAP sync");
    }
  }

  /**
   * Stores the report and releases the lease. Audits changes, and the first of consecutive stopped
   * syncs.
   */
  void finish(String lease, SyncReport report, boolean dryRun, Actor by) {
    SyncReport previous = find().lastSync();
    database.transact(
        "finish an LDAP sync",
        connection -> {
          AuditLogWriter audit = new AuditLogWriter(connection, by, report.finishedAt());
          if (!dryRun && report.state() == SyncReport.State.DONE && !report.changes().isEmpty()) {
            audit.add(Action.DIRECTORY_SYNCED, "", report.summary());
          }
          if (!dryRun
              && report.state() == SyncReport.State.STOPPED
              && (previous == null || previous.state() != SyncReport.State.STOPPED)) {
            audit.add(Action.DIRECTORY_SYNC_STOPPED, "", report.error());
          }
          return FINISH
              .on(connection)
              .set("owner", lease)
              .set("dry_run", dryRun)
              .set("now", report.finishedAt())
              .set("report", report.toJson())
              .update();
        });
  }

  /** Makes the next periodic sync due now. */
  void requestSync() {
    database.query(REQUEST).update();
  }
}
