package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.kodama.LogCapture;
import io.kodama.MovableEndpoint;
import io.kodama.app.SettingsCatalog;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.local.PostgresServer;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.runtime.HostResolver;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves one endpoint between the shared PostgreSQL, which checks passwords, and a second one. */
@Tag("system")
@Requires(Program.POSTGRESQL)
class DatabaseFailoverIT {

  /** Longer than a test waits, so that no recovery depends on it. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final int POOL_SIZE = 16;

  @TempDir private static Path folder;
  private static PostgresServer second;
  private static DbConfig shared;
  private static int sharedPort;

  private MovableEndpoint endpoint;
  private Database database;

  @BeforeAll
  static void startServers() throws SQLException {
    shared = TestPostgres.emptyDatabase();
    sharedPort = URI.create(shared.url().substring("jdbc:".length())).getPort();
    second = PostgresServer.temporary(folder);
    second.start();
    second.sql("CREATE ROLE failover LOGIN", TIMEOUT);
    onShared("CREATE ROLE failover LOGIN; CREATE ROLE rotated LOGIN PASSWORD 'planted-2'");
  }

  @AfterAll
  static void stopServer() {
    second.close();
  }

  @BeforeEach
  void createEndpoint() throws Exception {
    endpoint = new MovableEndpoint(sharedPort);
    onShared("ALTER ROLE failover PASSWORD 'planted-1'");
  }

  @AfterEach
  void close() throws IOException {
    endpoint.close();
    if (database != null) {
      database.close();
    }
  }

  private static void onShared(String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(shared.url(), shared.user(), shared.password());
        var statement = connection.createStatement()) {
      statement.execute("SET scram_iterations = 1; " + sql);
    }
  }

  private String url(String credentials) {
    return "postgres://%s@localhost:%d/postgres".formatted(credentials, endpoint.port());
  }

  /** Writes the URL file, which earlier configurations also read. */
  private static DbConfig configure(String url) throws IOException {
    Path staged = Files.writeString(folder.resolve("url.new"), url);
    Path file = Files.move(staged, folder.resolve("url"), StandardCopyOption.ATOMIC_MOVE);
    Config config =
        SettingsCatalog.sources()
            .environment(
                Map.of("KODAMA_COMPOSITION", "standalone", "KODAMA_DB_URL_FILE", file.toString()))
            .load();
    return new DbConfig(config.db().orElseThrow().login(), POOL_SIZE, TIMEOUT);
  }

  private void open() throws IOException {
    database = new Database(configure(url("failover:planted-1")));
    await().until(database.pool()::isReady);
  }

  private static String select(Connection connection, String expression) throws SQLException {
    try (var statement = connection.createStatement();
        var row = statement.executeQuery("SELECT " + expression)) {
      row.next();
      return row.getString(1);
    }
  }

  private void awaitValue(String expression, Object expected) {
    await()
        .ignoreException(StoreUnavailableException.class)
        .until(
            () -> database.transact("test", connection -> select(connection, expression)),
            expected.toString()::equals);
    await().until(database.pool()::isReady);
  }

  private boolean borrow(int connections) {
    return connections == 0 || database.autocommit("test", _ -> borrow(connections - 1));
  }

  @Test
  void shouldNotUseAStandbyAsThePrimary() throws Exception {
    second.stop();
    Files.createFile(folder.resolve("data/standby.signal"));
    second.start();
    try (LogCapture log = new LogCapture()) {
      open();
      endpoint.moveTo(second.port());
      endpoint.closeConnections();
      await()
          .until(
              () -> !database.pool().isReady() && log.fullText().contains("standby or read-only"));
      assertThatThrownBy(new SchemaMigrator(database)::migrate)
          .hasMessageContaining("standby or read-only");

      endpoint.moveTo(sharedPort);

      awaitValue("inet_server_port()", sharedPort);
    } finally {
      second.sql("SELECT pg_promote()", TIMEOUT);
    }
  }

  @Test
  void shouldLeaveAPrimaryThatBecomesReadOnly() throws Exception {
    endpoint.moveTo(second.port());
    open();
    setReadOnly("on");
    try {
      await().until(() -> !database.pool().isReady());

      endpoint.moveTo(sharedPort);

      awaitValue("inet_server_port()", sharedPort);
    } finally {
      setReadOnly("off");
    }
  }

  private static void setReadOnly(String value) {
    second.sql("ALTER SYSTEM SET default_transaction_read_only = " + value, TIMEOUT);
    second.sql("SELECT pg_reload_conf()", TIMEOUT);
    await().until(() -> second.sql("SHOW transaction_read_only", TIMEOUT).strip().equals(value));
  }

  @Test
  void shouldAbortStatementsOnAVanishedPrimary() throws Exception {
    open();
    var running =
        new FutureTask<>(
            () ->
                database.autocommit(
                    "test",
                    connection -> {
                      borrow(4);
                      endpoint.moveTo(second.port());
                      endpoint.silenceConnections();
                      return select(connection, "1");
                    }));
    Thread.startVirtualThread(running);

    await().until(running::isDone);

    assertThat(running.exceptionNow()).isInstanceOf(StoreUnavailableException.class);
    awaitValue("inet_server_port()", second.port());
  }

  @Test
  void shouldReplaceAllSilentConnectionsAtOnce() throws Exception {
    open();
    borrow(POOL_SIZE);

    try (LogCapture log = new LogCapture()) {
      endpoint.silenceConnections();
      await().until(() -> log.fullText().contains("the open connections do not respond"));
    }

    awaitValue("inet_server_port()", sharedPort);
  }

  @Test
  void shouldCloseWhileItCannotConnect() throws Exception {
    try (LogCapture log = new LogCapture()) {
      Database rejected = new Database(configure(url("failover:wrong")));
      await().until(() -> log.fullText().contains("Failed to connect to PostgreSQL, retrying"));

      Thread closing = Thread.startVirtualThread(rejected::close);

      await().until(() -> !closing.isAlive());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldFollowDnsWhileTheFormerServerStillResponds(boolean isPrimary) throws Exception {
    DbConfig config = new DbConfig(configure(url("failover:planted-1")).login(), 1, TIMEOUT);
    var source =
        isPrimary
            ? new RetryingDataSource(config, "db.url")
            : RetryingDataSource.forStandby(config);
    AtomicReference<String> record = new AtomicReference<>("127.0.0.1");
    HostResolver dns = new HostResolver(_ -> InetAddress.getAllByName(record.get()), TIMEOUT);
    try (var pool = new HikariDataSource(ConnectionPool.hikariConfig(config, source, "test"));
        var monitor = new FailoverMonitor(source, pool.getHikariPoolMXBean(), () -> false, dns)) {
      Callable<Integer> portAfterCheck =
          () -> {
            pool.getConnection().close();
            monitor.runOnce();
            try (Connection connection = pool.getConnection()) {
              return Integer.valueOf(select(connection, "inet_server_port()"));
            }
          };
      assertThat(portAfterCheck.call()).isEqualTo(sharedPort);

      endpoint.moveTo(second.port());
      record.set("127.0.0.2");

      await().until(portAfterCheck, port -> port == second.port());
    }
  }

  @Test
  void shouldFollowRotatedCredentials() throws Exception {
    open();
    try (LogCapture log = new LogCapture()) {
      configure(url("failover:planted%2F3"));
      await().until(() -> log.fullText().contains("keeping the open connections"));
      awaitValue("current_user", "failover");

      onShared("ALTER ROLE failover PASSWORD 'planted/3'");
      endpoint.closeConnections();
      awaitValue("current_user", "failover");

      configure(url("rotated:planted-2"));
      awaitValue("current_user", "rotated");
      assertThat(log.fullText()).doesNotContain("planted");
    }
  }
}
