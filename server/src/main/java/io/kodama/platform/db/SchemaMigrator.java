package io.kodama.platform.db;

import io.kodama.platform.config.DbConfig;
import io.kodama.platform.runtime.ClassPathFolder;
import io.kodama.platform.runtime.HostResolver;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;

/** Implements {@link Database#migrate} with Flyway. */
record SchemaMigrator(Database database, DbConfig config, RetryingDataSource dataSource) {

  private static final String LOCATION = "db/migration";

  void migrate(Consumer<String> before) {
    try {
      dataSource.requireSessionPooling();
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
    try (Connection connection = dataSource.open()) {
      if (!Sql.of("has_schema_history").on(connection).exists()) {
        return false;
      }
      List<String> applied =
          Sql.of("list_applied_scripts").on(connection).all(row -> row.getString(1));
      return Set.copyOf(applied).equals(ClassPathFolder.read(LOCATION, "V1__schema.sql").keySet());
    }
  }

  private void runFlyway(Consumer<String> before) throws InterruptedException {
    MigrationLockTimeout lockTimeout = new MigrationLockTimeout();
    Flyway flyway =
        Flyway.configure()
            // Use separate connections, because a migration may exceed the statement timeout.
            .dataSource(
                new JdbcHostFilter(new HostResolver()).filter(config.url()),
                config.user(),
                config.password())
            .locations("classpath:" + LOCATION)
            .ignoreMigrationPatterns("*:future")
            .callbacks(lockTimeout)
            .load();
    MigrationInfoService migrations = flyway.info();
    rejectNewerSchema(migrations);
    if (migrations.pending().length > 0) {
      if (!mayChangeSchema()) {
        throw new OutdatedSchemaException(config.user());
      }
      MigrationInfo current = migrations.current();
      if (current != null) {
        before.accept(String.valueOf(current.getVersion()));
      }
      lockTimeout.retry(flyway::migrate);
    }
  }

  private boolean mayChangeSchema() {
    return database.query(Sql.of("may_change_schema")).single(row -> row.getBoolean(1));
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
