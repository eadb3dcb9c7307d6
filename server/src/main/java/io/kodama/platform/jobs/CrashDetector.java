package io.kodama.platform.jobs;

import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the processes that ended without a shutdown, and counts their recorded attempts as failed.
 * Each process has a row from its start until its shutdown. Thread-safe.
 */
final class CrashDetector {

  /** A cluster's crashed process may be replaced by one with another name. */
  static final Job JOB = Job.delayed("crash-detection", Duration.ofMinutes(1));

  /** How long jobs record their attempts after a failure. Longer than the lease of any queue. */
  static final Duration RECORDING_TIME = Duration.ofMinutes(15);

  static final Duration MAX_SILENCE = JOB.interval().multipliedBy(3);

  private static final Logger LOG = LoggerFactory.getLogger(CrashDetector.class);
  private static final Sql DETECT =
      Sql.combine(Sql.of("count_crashes"), Sql.of("delete_old_processes"), Sql.of("put_process"));
  private static final Sql FIND_LAST_CRASH = Sql.of("find_last_crash");
  private static final Sql DELETE_PROCESS = Sql.of("delete_process");

  /** After a crash, each attempt holds this lock, and an item's last attempt holds it alone. */
  final ReadWriteLock attempts = new ReentrantReadWriteLock(true);

  private final InstantSource clock;
  private volatile @Nullable Database database;
  private volatile String process = "";
  private volatile Instant startedAt = Instant.EPOCH;
  private volatile Instant recordUntil = Instant.MIN;
  private volatile boolean isStopping;

  CrashDetector(InstantSource clock) {
    this.clock = clock;
  }

  /** The server also starts if this fails, such as on a full disk. */
  void start(Database database, String process, boolean isCluster) {
    this.database = database;
    this.process = process;
    startedAt = clock.instant();
    try {
      detect(database, true, isCluster);
    } catch (StoreUnavailableException e) {
      LOG.warn("Failed to check for an earlier crash: {}", e.getMessage());
    }
  }

  /**
   * @param isStart whether a row with this process's name belongs to its predecessor
   * @param isCluster whether other processes can be running
   */
  void detect(Database database, boolean isStart, boolean isCluster) {
    Instant now = clock.instant();
    database
        .transact(
            "detect crashed processes",
            connection -> {
              DETECT
                  .on(connection)
                  .set("process", process)
                  .set("is_start", isStart)
                  .set("is_cluster", isCluster)
                  .set("silent_since", now.minus(MAX_SILENCE))
                  .set("now", now)
                  .run();
              return FIND_LAST_CRASH.on(connection).one(row -> SqlValues.instant(row, 1));
            })
        .ifPresent(crash -> recordUntil = crash.plus(RECORDING_TIME));
  }

  String process() {
    return process;
  }

  Instant startedAt() {
    return startedAt;
  }

  boolean hasRecentCrash() {
    return clock.instant().isBefore(recordUntil);
  }

  /** Returns whether failures are expected, because the server closes the jobs' resources. */
  boolean isStopping() {
    return isStopping;
  }

  /** Ends without a record, so that the successor counts a crash. */
  void abort() {
    database = null;
    isStopping = true;
  }

  /** Records an ordinary shutdown. It does not wait for a database that is down. Idempotent. */
  void stop() {
    Database used = database;
    database = null;
    if (used != null) {
      isStopping = true;
      try {
        if (!used.pool().isStalled()) {
          used.query(DELETE_PROCESS).set("process", process).update();
        }
      } catch (RuntimeException e) {
        LOG.debug("Failed to record the shutdown", e);
      }
    }
  }
}
