package io.kodama.core.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.local.PostgresServer;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.NewerSchemaException;
import io.kodama.platform.db.SchemaMigrator;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnstorableException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresDatabaseIT {

  @Test
  void shouldMigrateOnceWhenManyServersStartTogether() throws Exception {
    DbConfig config = TestPostgres.emptyDatabase();
    List<Callable<String>> servers = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String partitions = String.valueOf(i);
      servers.add(
          () -> {
            try (ChatDatabase database = new ChatDatabase(config)) {
              new SchemaMigrator(database).migrate();
              return database.installation().getOrSet("ingest.partitions", partitions);
            }
          });
    }
    List<String> facts = new ArrayList<>();
    try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> server : callers.invokeAll(servers)) {
        facts.add(server.get());
      }
    }

    assertThat(facts.stream().distinct()).as("all callers get the first value").hasSize(1);
  }

  @Test
  void shouldRejectNewerSchema() {
    try (ChatDatabase database = TestPostgres.migrated()) {
      execute(
          database,
          """
          INSERT INTO flyway_schema_history
            (installed_rank, version, description, type, script, installed_by, execution_time, success)
          VALUES (999, '999', 'later', 'SQL', 'V999__later.sql', 'somebody', 1, true)\
          """);

      assertThatThrownBy(new SchemaMigrator(database)::migrate)
          .isInstanceOf(NewerSchemaException.class)
          .hasMessageContaining("999");
    }
  }

  @Test
  void shouldReportReadiness() {
    DbConfig good = TestPostgres.emptyDatabase();
    DbConfig unreachable =
        new DbConfig("jdbc:postgresql://127.0.0.1:1/none", "x", "x", 2, Duration.ofMillis(250));
    try (ChatDatabase up = new ChatDatabase(good);
        ChatDatabase down = new ChatDatabase(unreachable)) {
      await().until(up.pool()::isReady);
      assertThat(down.pool().isReady()).isFalse();
      assertThatThrownBy(() -> execute(down, "SELECT 1"))
          .isInstanceOf(StoreUnavailableException.class);
    }
  }

  @Test
  @Tag("system")
  void shouldReconnectWhenTheDatabaseIsBack(@TempDir Path folder) {
    try (PostgresServer server = PostgresServer.temporary(folder)) {
      server.start();
      DbConfig config = new DbConfig(server.jdbcUrl(), server.user(), "", 2, Duration.ofSeconds(1));
      try (ChatDatabase database = new ChatDatabase(config)) {
        await().ignoreExceptions().untilAsserted(() -> execute(database, "SELECT 1"));
        server.kill();
        assertThatThrownBy(() -> execute(database, "SELECT 1"))
            .isInstanceOf(StoreUnavailableException.class);

        server.start();

        await().ignoreExceptions().untilAsserted(() -> execute(database, "SELECT 1"));
      }
    }
  }

  /** With its default backoff, the pool would be in the middle of a five-second pause. */
  @Test
  @Tag("long")
  @Requires(Program.POSTGRESQL)
  void shouldRecoverPromptlyAfterLongOutage(@TempDir Path folder) {
    try (PostgresServer server = PostgresServer.temporary(folder)) {
      server.start();
      DbConfig config = new DbConfig(server.jdbcUrl(), server.user(), "", 2, Duration.ofSeconds(1));
      try (ChatDatabase database = new ChatDatabase(config)) {
        execute(database, "SELECT 1");
        server.kill();
        for (int second = 0; second < 7; second++) {
          assertThatThrownBy(() -> execute(database, "SELECT 1"))
              .isInstanceOf(StoreUnavailableException.class);
        }

        server.start();

        await()
            .atMost(Duration.ofSeconds(2))
            .ignoreExceptions()
            .untilAsserted(() -> execute(database, "SELECT 1"));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"08006", "57P01", "57014", "53300", "55P03", "25P03", "25006", "40001", "40P01"})
  void shouldMapConnectionErrorsAndTimeoutsToUnavailable(String state) {
    try (ChatDatabase database = new ChatDatabase(TestPostgres.emptyDatabase())) {
      assertThatThrownBy(() -> fail(database, state)).isInstanceOf(StoreUnavailableException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"22021", "22001", "23514", "23502"})
  void shouldMapDataErrorsToUnstorable(String state) {
    try (ChatDatabase database = new ChatDatabase(TestPostgres.emptyDatabase())) {
      assertThatThrownBy(() -> fail(database, state)).isInstanceOf(UnstorableException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"42601", "42P01", "0A000"})
  void shouldMapProgrammingErrorsToIllegalState(String state) {
    try (ChatDatabase database = new ChatDatabase(TestPostgres.emptyDatabase())) {
      assertThatThrownBy(() -> fail(database, state)).isInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void shouldRetryDeadlockedTransaction() {
    AtomicInteger attempts = new AtomicInteger();
    try (ChatDatabase database = new ChatDatabase(TestPostgres.emptyDatabase())) {
      int needed =
          database.transact(
              "race",
              connection -> {
                if (attempts.incrementAndGet() < 3) {
                  throw new SQLException("deadlock", "40P01");
                }
                return attempts.get();
              });

      assertThat(needed).isEqualTo(3);
    }
  }

  private static void fail(ChatDatabase database, String state) {
    database.transact(
        "fail",
        connection -> {
          throw new SQLException("made up", state);
        });
  }

  private static void execute(ChatDatabase database, String sql) {
    database.transact(
        "execute",
        connection -> {
          try (var statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
