package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class MigrationLockTimeoutIT {
  private static final String WAITING_FOR_ROOMS =
      "SELECT count(*) FROM pg_locks WHERE relation = 'rooms'::regclass AND NOT granted"
          + " AND database = (SELECT oid FROM pg_database WHERE datname = current_database())";

  private final DbConfig config = TestPostgres.emptyDatabase();

  @Test
  void shouldNotBlockRunningServersWhileWaitingForLongReader() throws Exception {
    migrateTo("61");
    try (Database database = new Database(config);
        Connection backup = connect();
        Connection server = connect()) {
      backup.setAutoCommit(false);
      count(backup, "SELECT count(*) FROM rooms");
      CompletableFuture<Void> migration =
          CompletableFuture.runAsync(
              new SchemaMigrator(database)::migrate, Thread::startVirtualThread);
      await().until(() -> count(server, WAITING_FOR_ROOMS) > 0);

      assertThat(count(server, "SELECT count(*) FROM rooms")).isZero();
      assertThat(migration).isNotDone();

      backup.commit();
      migration.get(60, TimeUnit.SECONDS);
      assertThat(count(server, "SELECT count(topic) FROM rooms")).isZero();
    }
  }

  @Test
  void shouldMigrateWhileWorkerKeepsWriting() throws Exception {
    migrateTo("56");
    try (Database database = new Database(config);
        Connection worker = connect();
        Statement sql = worker.createStatement()) {
      CompletableFuture<Void> migration =
          CompletableFuture.runAsync(
                  new SchemaMigrator(database)::migrate, Thread::startVirtualThread)
              .orTimeout(60, TimeUnit.SECONDS);
      while (!migration.isDone()) {
        try {
          // One transaction that strengthens its table lock, as a worker's does.
          sql.execute("SELECT FROM rooms FOR UPDATE; UPDATE rooms SET last_seq = last_seq + 1");
        } catch (SQLException e) {
          assertThat(e.getSQLState()).as("a deadlock, which a worker retries").isEqualTo("40P01");
        }
      }

      migration.get();
      assertThat(count(worker, "SELECT count(slow_mode_s) FROM rooms")).isZero();
    }
  }

  private void migrateTo(String version) {
    MigrationScripts.flyway(config.url(), config.user(), config.password())
        .target(version)
        .load()
        .migrate();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(config.url(), config.user(), config.password());
  }

  private static long count(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(60);
      try (ResultSet rows = statement.executeQuery(query)) {
        assertThat(rows.next()).isTrue();
        return rows.getLong(1);
      }
    }
  }
}
