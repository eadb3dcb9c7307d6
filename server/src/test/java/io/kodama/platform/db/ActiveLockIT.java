package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.platform.config.DbConfig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("system")
class ActiveLockIT {

  private static final String TOKEN =
      "SELECT value FROM installation WHERE key = 'standalone.token'";
  private static final String TERMINATE =
      "SELECT pg_terminate_backend(pid, 60000) FROM pg_locks JOIN pg_database d ON d.oid = database WHERE datname = current_database() AND classid = "
          + ActiveLock.ELECTION;

  private final DbConfig config = TestPostgres.databaseWithSchema();
  private final AtomicBoolean lost = new AtomicBoolean();
  private final ActiveLock first = new ActiveLock(config, () -> lost.set(true));
  private final ActiveLock second = new ActiveLock(config, () -> {});

  @BeforeEach
  void acquireFirst() {
    await().until(() -> first.tryAcquire(() -> {}));
  }

  @AfterEach
  void release() {
    first.close();
    second.close();
  }

  @Test
  void shouldWriteNothingUntilTheLockIsReleased() throws Exception {
    String token = TestSql.run(config, TOKEN);

    assertThat(second.tryAcquire(() -> {})).isFalse();
    assertThat(TestSql.run(config, TOKEN)).isEqualTo(token);

    first.close();
    await().until(() -> second.tryAcquire(() -> {}));
  }

  @Test
  void shouldFenceOpenTransactionsAndNewSessionsOfThePredecessor() throws Exception {
    try (Connection open = connect();
        Connection late = connect()) {
      first.admit(open);
      open.setAutoCommit(false);
      Sql.parse("INSERT INTO installation VALUES ('written', 'late')").on(open).update();

      await()
          .until(
              () -> {
                TestSql.run(config, TERMINATE);
                return second.tryAcquire(() -> {});
              });

      assertThatThrownBy(open::commit).isInstanceOf(SQLException.class);
      second.close();
      assertThatThrownBy(() -> first.admit(late)).hasMessageContaining("no longer the active one");
      assertThat(lost).isTrue();
      assertThat(first.isConfirmed()).isFalse();
    }
  }

  @Test
  void shouldGiveAPoolNoSessionAfterTheTerm() throws Exception {
    TestSql.run(config, "UPDATE installation SET value = 'other' WHERE key = 'standalone.token'");
    DbConfig impatient =
        new DbConfig(config.url(), config.user(), config.password(), 2, Duration.ofSeconds(1));

    try (Database pool = new Database(impatient, first)) {
      assertThatThrownBy(() -> pool.installation().getOrSet("written", "late"))
          .isInstanceOf(StoreUnavailableException.class);
    }
  }

  /** The pool does not interrupt a connection attempt when it closes. */
  @Test
  @Timeout(60)
  void shouldStopConnectingAfterTheTerm() {
    RetryingDataSource source = new RetryingDataSource(config, "db.url");
    source.setGuard(first);
    first.close();

    assertThatThrownBy(source::getConnection).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void shouldContinueTheTermIfNoOtherProcessTookOver() throws Exception {
    try (Database pool = new Database(config, first)) {
      assertThat(TestSql.run(config, TERMINATE)).isEqualTo("t");

      await().until(() -> ActiveLock.isTaken(pool));
      assertThat(lost).isFalse();
    }
  }

  @Test
  void shouldElectOneProcessForEachSchema() throws Exception {
    TestSql.run(
        config,
        "CREATE SCHEMA staging; CREATE TABLE staging.installation (LIKE installation INCLUDING ALL)");
    DbConfig staging =
        new DbConfig(
            config.url() + "?currentSchema=staging",
            config.user(),
            config.password(),
            2,
            config.timeout());

    try (Connection session = connect();
        ActiveLock other = new ActiveLock(staging, () -> {})) {
      first.admit(session);
      await().until(() -> other.tryAcquire(() -> {}));
      assertThat(session.isValid(0)).isTrue();
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(config.url(), config.user(), config.password());
  }
}
