package io.kodama.platform.db;

import io.kodama.platform.config.ConfigException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.MigrationVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates the schema with Flyway. Blocking. */
public record SchemaMigrator(Database database) {

  private static final Logger LOG = LoggerFactory.getLogger(SchemaMigrator.class);
  private static final Duration LOCK_POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final String BEFORE_FIRST_ONLINE_MIGRATION = "92.1";

  /** A lock timeout and a deadlock. */
  private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");

  /** The key of the versions before and after the latest upgrade, such as "74 96". */
  private static final String UPGRADE = "schema.upgrade";

  /**
   * Migrates the schema. If several servers do this at once, one migrates and the others wait.
   *
   * @throws OutdatedSchemaException when it is not, and our user may not change it
   * @throws NewerSchemaException when a newer server has changed it in a way this one does not know
   * @throws UnsupportedUpgradeException while a process before the previous release is connected
   * @throws ConfigException if the database is behind a pooler that shares sessions
   */
  public void migrate() {
    migrate(schema -> {});
  }

  /**
   * Migrates the schema, with a callback.
   *
   * @param before receives the current version if an existing schema is about to change
   */
  public void migrate(Consumer<String> before) {
    try {
      database.pool().dataSource().requireSessionPooling();
      if (!isCurrent()) {
        runFlyway(before);
      }
    } catch (FlywayException | SQLException e) {
      throw new StoreUnavailableException("the schema migration failed: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException("the schema migration was interrupted", e);
    }
  }

  /** Most starts have nothing to migrate, and need not load Flyway. */
  private boolean isCurrent() throws SQLException {
    RetryingDataSource dataSource = database.pool().dataSource();
    try (Connection connection = dataSource.open()) {
      dataSource.checkServer(connection);
      if (!hasHistory(connection)) {
        return false;
      }
      List<String> applied =
          Sql.of("list_applied_scripts").on(connection).all(row -> row.getString(1));
      return Set.copyOf(applied).equals(MigrationScripts.read().keySet());
    }
  }

  private void runFlyway(Consumer<String> before) throws SQLException, InterruptedException {
    MaintenanceDataSource connections = new MaintenanceDataSource(database.pool().dataSource());
    Flyway flyway =
        MigrationScripts.flyway().dataSource(connections).callbacks(new MigrationLocks()).load();
    MigrationInfoService migrations = flyway.info();
    rejectNewerSchema(migrations);
    Optional<MigrationVersion> target =
        newest(migrations, state -> state == MigrationState.PENDING || state.isFailed());
    if (target.isEmpty()) {
      return;
    }
    if (!mayChangeSchema()) {
      throw new OutdatedSchemaException(database.pool().config().user());
    }
    try (Connection session = connections.getConnection()) {
      awaitLock(session);
      // Another process may have migrated in the meantime.
      if (!isCurrent()) {
        if (!hasHistory(session)) {
          // No server uses a new database yet, and one transaction is faster.
          MigrationScripts.flyway()
              .dataSource(connections)
              .group(true)
              .target(BEFORE_FIRST_ONLINE_MIGRATION)
              .load()
              .migrate();
        } else if (migrations.current() != null) {
          rejectUnsupportedProcesses();
          newest(flyway.info(), state -> state.isApplied() && !state.isFailed())
              .ifPresent(current -> beginUpgrade(current, target.get(), before));
          Sql.of("accept_development_checksums").on(session).run();
        }
        applyPending(flyway, session);
      }
      Sql.of("unlock_migrations").on(session).run();
    }
  }

  private static Optional<MigrationVersion> newest(
      MigrationInfoService migrations, Predicate<MigrationState> filter) {
    return Arrays.stream(migrations.all())
        .filter(migration -> filter.test(migration.getState()))
        .map(MigrationInfo::getVersion)
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder());
  }

  /** Flyway's own lock covers one migration. This one also covers the repairs of its history. */
  private static void awaitLock(Connection session) throws SQLException, InterruptedException {
    boolean logged = false;
    while (!Sql.of("try_lock_migrations").on(session).single(row -> row.getBoolean(1))) {
      if (!logged) {
        LOG.info("Waiting for another process to migrate the schema");
        logged = true;
      }
      Thread.sleep(LOCK_POLL_INTERVAL);
    }
  }

  /** A resumed upgrade must not replace its backup with one that no release can roll back to. */
  private void beginUpgrade(
      MigrationVersion current, MigrationVersion target, Consumer<String> before) {
    String[] latest = database.installation().find(UPGRADE).orElse("0 0").split(" ", 2);
    boolean resumes =
        current.compareTo(MigrationVersion.fromVersion(latest[0])) > 0
            && current.compareTo(MigrationVersion.fromVersion(latest[1])) < 0;
    if (!resumes) {
      before.accept(current.toString());
      database
          .query(Sql.of("record_upgrade"))
          .set("key", UPGRADE)
          .set("value", current + " " + target)
          .update();
    }
  }

  /** Repeats the pending migrations until they get their locks. */
  private static void applyPending(Flyway flyway, Connection session)
      throws SQLException, InterruptedException {
    while (true) {
      Sql.of("delete_failed_migrations").on(session).run();
      try {
        flyway.migrate();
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

  private static boolean hasHistory(Connection connection) throws SQLException {
    return Sql.of("has_schema_history").on(connection).exists();
  }

  private boolean mayChangeSchema() {
    return database.query(Sql.of("may_change_schema")).single(row -> row.getBoolean(1));
  }

  /** Migrations keep the schema usable only by the previous release. */
  private void rejectUnsupportedProcesses() {
    for (ProcessSession session : ProcessSession.list(database)) {
      if (session.isUnsupported()) {
        throw new UnsupportedUpgradeException(session);
      }
    }
  }

  private static void rejectNewerSchema(MigrationInfoService migrations) {
    for (MigrationInfo applied : migrations.applied()) {
      MigrationState state = applied.getState();
      if (state == MigrationState.FUTURE_SUCCESS || state == MigrationState.FUTURE_FAILED) {
        throw new NewerSchemaException(String.valueOf(applied.getVersion()));
      }
    }
  }
}
