package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.OldProcess;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.store.postgres.WriteNumberAllocator;
import io.kodama.local.PgBouncerServer;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.version.Release;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the database behind a real PgBouncer. */
@Tag("system")
@Requires(Program.PGBOUNCER)
class PgBouncerIT {

  private static final String SETTINGS =
      """
      SELECT concat_ws(' ', current_setting('synchronous_commit'), current_setting('statement_timeout'),
        current_setting('idle_in_transaction_session_timeout'), current_setting('TimeZone'),
        current_setting('random_page_cost'), current_setting('plan_cache_mode'), current_setting('jit'))
      """;
  private static final String EXPECTED = "on 1min 5s UTC 1.1 force_generic_plan off";

  private final DbConfig direct = TestPostgres.emptyDatabase();
  private final int postgresPort = URI.create(direct.url().substring("jdbc:".length())).getPort();
  private final PgBouncerServer pooler;
  private final DbConfig pooled;

  PgBouncerIT(@TempDir Path folder) {
    pooler = new PgBouncerServer(folder, postgresPort, direct.user(), direct.password());
    String url = direct.url().replace(":" + postgresPort, ":" + pooler.port());
    pooled = new DbConfig(url, direct.user(), direct.password(), 4, direct.timeout());
  }

  @AfterEach
  void stop() {
    pooler.kill();
  }

  private void start(String settings) {
    pooler.configure(settings);
    pooler.start();
  }

  @Test
  void shouldMigrateConcurrentlyAndWriteWithDefaultSettings() {
    start("");
    try (ChatDatabase one = new ChatDatabase(pooled);
        ChatDatabase other = new ChatDatabase(pooled)) {
      List.of(one, other).parallelStream()
          .forEach(database -> new SchemaMigrator(database).migrate());

      // Often enough for the driver to use named prepared statements.
      for (int i = 0; i < 10; i++) {
        assertThat(one.installation().getOrSet("key", "first")).isEqualTo("first");
        assertThat(other.installation().getOrSet("key", "second")).isEqualTo("first");
      }
      await().until(one.pool()::isReady);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ignore_startup_parameters = options", "server_round_robin = 1"})
  void shouldOverrideUnsafeDatabaseDefaults(String settings) throws SQLException {
    try (Connection admin = connect(direct);
        Statement statement = admin.createStatement()) {
      statement.execute("ALTER DATABASE " + admin.getCatalog() + " SET synchronous_commit = off");
    }
    start(settings);
    for (DbConfig config : List.of(direct, pooled)) {
      try (ChatDatabase database = new ChatDatabase(config)) {
        assertThatThrownBy(() -> query(database, "SELECT 1 / 0")).hasMessageContaining("by zero");

        assertThat(query(database, SETTINGS)).isEqualTo(EXPECTED);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "application_name_add_host = 1"})
  void shouldSeeAnOldProcessOnlyWhileItIsConnected(String settings) throws SQLException {
    start(settings);
    try (ChatDatabase database = new ChatDatabase(pooled)) {
      database.query(Sql.parse("CREATE TABLE installation ()")).update();
      try (Connection old = NamedSession.open("kodama/" + Release.PREVIOUS, pooled)) {
        assertThat(old.isValid(0)).isTrue();
        assertThat(OldProcess.fromSessions(database))
            .extracting(OldProcess::release)
            .containsExactly(Release.PREVIOUS);
      }
      await().until(() -> OldProcess.fromSessions(database).isEmpty());
    }
  }

  @Test
  void shouldReleaseTheLocksOfAPausedProcess() {
    start("");
    String lock = "SELECT pg_advisory_xact_lock(1)";
    try (ChatDatabase paused = new ChatDatabase(pooled);
        ChatDatabase other = new ChatDatabase(pooled)) {
      Database.Work<String> idleWithLock =
          connection -> {
            query(connection, lock);
            return query(other, lock); // Returns once PostgreSQL has terminated the idle session.
          };

      assertThatThrownBy(() -> paused.transact("paused", idleWithLock))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageStartingWith("paused: ");
      assertThat(query(paused, SETTINGS)).isEqualTo(EXPECTED);
    }
  }

  /** {@link WriteNumberAllocator} begins an epoch per connection, and needs one per session. */
  @Test
  void shouldLoseAConnectionTogetherWithItsSession() throws SQLException {
    start("");
    try (Connection client = connect(pooled);
        Connection admin = connect(direct)) {
      query(
          admin,
          "SELECT pg_terminate_backend(" + query(client, "SELECT pg_backend_pid()") + ", 60000)");

      assertThat(client.isValid(10)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pool_mode = transaction",
        "pool_mode = transaction\ndefault_pool_size = 1",
        "pool_mode = transaction\nserver_round_robin = 1",
        "pool_mode = transaction\nserver_reset_query_always = 1",
        "pool_mode = statement"
      })
  void shouldRejectSessionSharingPoolerBeforeMigrating(String settings) throws SQLException {
    start(settings);
    try (ChatDatabase database = new ChatDatabase(pooled);
        Connection admin = connect(direct)) {
      assertThatThrownBy(new SchemaMigrator(database)::migrate)
          .isInstanceOf(ConfigException.class)
          .hasMessageStartingWith("db.url: ")
          .hasMessageContaining("pool_mode = session");

      assertThat(database.pool().isReady()).isFalse();
      assertThat(query(admin, "SELECT to_regclass('flyway_schema_history') IS NULL"))
          .isEqualTo("t");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldDetectAPoolerThatRotatesBetweenSessions(int sessions) throws SQLException {
    start("pool_mode = transaction\nserver_round_robin = 1");
    try (Connection a = connect(pooled);
        Connection b = connect(pooled);
        Connection c = connect(pooled)) {
      List<Connection> clients = List.of(a, b, c).subList(0, sessions);
      for (Connection client : clients) {
        client.setAutoCommit(false);
        query(client, "SELECT 1");
      }
      for (Connection client : clients) {
        client.commit();
      }
    }

    assertThat(SessionPooling.keepsSessions(() -> connect(pooled))).isFalse();
  }

  @Test
  void shouldRejectStandbyBehindSessionSharingPooler() {
    start("pool_mode = transaction");
    try (ChatDatabase database = new ChatDatabase(direct)) {
      assertThatThrownBy(() -> database.useStandby(pooled, new Metrics()))
          .isInstanceOf(ConfigException.class)
          .hasMessageStartingWith("db.read-url: ");
    }
  }

  @Test
  void shouldStopUsingPoolerWhileItSharesSessions() {
    start("");
    DbConfig shortTimeout =
        new DbConfig(pooled.url(), pooled.user(), pooled.password(), 2, Duration.ofSeconds(1));
    try (ChatDatabase database = new ChatDatabase(shortTimeout)) {
      await().until(database.pool()::isReady);

      pooler.configure("pool_mode = transaction\nserver_reset_query_always = 1");
      await().until(() -> !database.pool().isReady());
      assertThatThrownBy(() -> query(database, "SELECT 1"))
          .isInstanceOf(StoreUnavailableException.class);

      pooler.configure("pool_mode = session");
      await().until(database.pool()::isReady);
    }
  }

  private static Connection connect(DbConfig config) throws SQLException {
    return DriverManager.getConnection(config.url(), config.user(), config.password());
  }

  private static String query(ChatDatabase database, String sql) {
    return database.transact("test", connection -> query(connection, sql));
  }

  private static String query(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getString(1);
    }
  }
}
