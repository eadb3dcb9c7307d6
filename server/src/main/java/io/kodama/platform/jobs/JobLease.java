package io.kodama.platform.jobs;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Selects the process that runs a {@link Job.Option#LEASED} job. The lease is renewed only before a
 * run, so another process takes over from a dead holder, and joins a slow one. Not thread-safe.
 */
final class JobLease {

  private static final Sql ACQUIRE = Sql.of("acquire_lease");
  private static final Duration MIN_CHECK_INTERVAL = Duration.ofSeconds(2);

  /** Every process runs the job this often, which keeps its cursors and metrics current. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(50);

  private final Database database;
  private final String job;
  private final LongSupplier nanoTime;
  private final Duration checkInterval;
  private final UUID holder = UUID.randomUUID();
  private long nextCheckNanos;
  private long nextRunNanos;
  private boolean held;

  JobLease(Database database, Job job, LongSupplier nanoTime) {
    this.database = database;
    this.job = job.name();
    this.nanoTime = nanoTime;
    checkInterval = Collections.max(List.of(MIN_CHECK_INTERVAL, job.interval().multipliedBy(2)));
    nextCheckNanos = nanoTime.getAsLong();
    nextRunNanos = nextCheckNanos;
  }

  /** Returns whether this process should run the job now. May block. */
  boolean mayRun() {
    long nowNanos = nanoTime.getAsLong();
    if (nowNanos - nextRunNanos >= 0 || isHeld(nowNanos)) {
      nextRunNanos = nowNanos + MAX_PAUSE.toNanos();
      return true;
    }
    return false;
  }

  private boolean isHeld(long nowNanos) {
    if (nowNanos - nextCheckNanos >= 0) {
      held =
          database
              .query(ACQUIRE)
              .set("job", job)
              .set("holder", holder.toString())
              .set("millis", checkInterval.toMillis() * 3 / 2)
              .updateAny();
      nextCheckNanos = nowNanos + checkInterval.toNanos();
    }
    return held;
  }
}
