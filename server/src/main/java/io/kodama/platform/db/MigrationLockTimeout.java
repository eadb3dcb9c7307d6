package io.kodama.platform.db;

import java.sql.SQLException;
import java.time.Duration;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how long a migration waits for a lock. While it waits, for example behind a backup, the
 * statements of running servers queue behind it. It therefore rolls back and tries again.
 *
 * <p>A migration that strengthens its lock on a busy table deadlocks on almost every attempt. After
 * a deadlock, it therefore starts by locking all tables. Not thread-safe.
 */
final class MigrationLockTimeout extends BaseCallback {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationLockTimeout.class);
  private static final Sql SET_TIMEOUT = Sql.of("set_migration_lock_timeout");
  private static final Sql LOCK_ALL_TABLES = Sql.of("lock_all_tables");
  private static final Duration RETRY_DELAY = Duration.ofSeconds(3);

  private static final String LOCK_NOT_AVAILABLE = "55P03";
  private static final String DEADLOCK = "40P01";

  private boolean deadlocked;

  @Override
  public boolean supports(Event event, Context context) {
    return event == Event.BEFORE_EACH_MIGRATE;
  }

  @Override
  public void handle(Event event, Context context) {
    try {
      if (deadlocked) {
        deadlocked = false;
        LOCK_ALL_TABLES.on(context.getConnection()).run();
      }
      SET_TIMEOUT.on(context.getConnection()).run();
    } catch (SQLException e) {
      throw new FlywayException(e);
    }
  }

  /** Repeats the pending migrations until they get their locks. */
  void retry(Runnable migrations) throws InterruptedException {
    while (true) {
      try {
        migrations.run();
        return;
      } catch (FlywayException e) {
        String state = sqlState(e);
        deadlocked = state.equals(DEADLOCK);
        if (!deadlocked && !state.equals(LOCK_NOT_AVAILABLE)) {
          throw e;
        }
        LOG.warn("Another database session holds a lock that the schema migration needs; retrying");
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  private static String sqlState(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException sql) {
        return String.valueOf(sql.getSQLState());
      }
    }
    return "";
  }
}
