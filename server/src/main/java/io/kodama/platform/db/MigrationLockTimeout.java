package io.kodama.platform.db;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how long a migration waits for a lock. While it waits, for example behind a backup, the
 * statements of running servers queue behind it. It therefore rolls back and tries again.
 */
final class MigrationLockTimeout extends BaseCallback {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationLockTimeout.class);
  private static final Sql SET_TIMEOUT = Sql.of("set_migration_lock_timeout");
  private static final Duration RETRY_DELAY = Duration.ofSeconds(3);

  /** A lock timeout and a deadlock. */
  private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");

  @Override
  public boolean supports(Event event, Context context) {
    return event == Event.BEFORE_EACH_MIGRATE;
  }

  @Override
  public void handle(Event event, Context context) {
    try {
      SET_TIMEOUT.on(context.getConnection()).run();
    } catch (SQLException e) {
      throw new FlywayException(e);
    }
  }

  /** Repeats the pending migrations until they get their locks. */
  static void retry(Runnable migrations) throws InterruptedException {
    while (true) {
      try {
        migrations.run();
        return;
      } catch (FlywayException e) {
        if (!isLockFailure(e)) {
          throw e;
        }
        LOG.warn("Another database session holds a lock that the schema migration needs; retrying");
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  private static boolean isLockFailure(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException sql) {
        return LOCK_FAILURES.contains(String.valueOf(sql.getSQLState()));
      }
    }
    return false;
  }
}
