package io.kodama.platform.db;

import io.kodama.platform.config.DbConfig;
import io.kodama.platform.runtime.StartupException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects the one active process of a standalone installation, and fences its predecessor. An
 * instance serves one term.
 *
 * <p><b>Election.</b> The active process holds an advisory lock in a dedicated session, which
 * PostgreSQL ends after {@link #TIMEOUT} without a heartbeat.
 *
 * <p><b>Fencing.</b> A process can lose that lock without noticing, so safety does not depend on it
 * or on any clock. Each pooled session first takes a shared lock, and then verifies its process's
 * token. A successor first stores its own token, and then terminates all sessions with the shared
 * lock. Every session of the predecessor is therefore terminated or rejected before the successor
 * starts, and transactions need no check of their own.
 *
 * <p>After a database restart or failover, an unchanged token proves that no other process was
 * active, so the term continues.
 *
 * <p>One thread calls {@link #tryAcquire} and {@link #close}. The other methods are thread-safe.
 */
public final class ActiveLock implements SessionGuard, AutoCloseable {

  /** The interval of heartbeats, and of a standby's attempts. */
  public static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(ActiveLock.class);

  static final int ELECTION = 1_802_462_305;
  private static final int WRITERS = ELECTION + 1;

  private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration TERMINATION_POLL_INTERVAL = Duration.ofMillis(50);

  /**
   * After an outage, a standby skips these attempts, so that the active process reconnects first.
   */
  private static final int GRACE_ATTEMPTS = 5;

  private static final Sql HAS_TOKEN = Sql.of("has_token");
  private static final Sql TRY_LOCK = Sql.of("try_lock");

  /** Creates the tables of a new database. */
  public interface SchemaCreation {
    void run() throws StartupException;
  }

  private final RetryingDataSource source;
  private final Runnable onLoss;
  private final String token = UUID.randomUUID().toString();
  private final Thread heartbeats =
      Thread.ofPlatform().name("active-lock").daemon().unstarted(this::sendHeartbeats);

  private volatile @Nullable Connection session;
  private volatile long confirmedNanos;
  private volatile boolean ended;
  private boolean locked;
  private boolean failing;
  private int attemptsToSkip;

  /**
   * @param onLoss runs on any thread when another process has taken over, possibly more than once
   */
  public ActiveLock(DbConfig config, Runnable onLoss) {
    this.source = new RetryingDataSource(config, "db.url");
    this.onLoss = onLoss;
  }

  /** Returns whether a standalone process is active on this database. */
  public static boolean isTaken(Database database) {
    return !database
        .autocommit("find the active process", connection -> holders(connection, ELECTION))
        .isEmpty();
  }

  /**
   * Tries to begin the term. Writes nothing while another process holds the lock.
   *
   * @return true if this process is now active and its predecessor can no longer write
   */
  public boolean tryAcquire(SchemaCreation createSchema) throws StartupException {
    try {
      Connection connection = session();
      if (attemptsToSkip > 0) {
        attemptsToSkip--;
        return false;
      }
      if (!tryLock(connection)) {
        failing = false;
        return false;
      }
      if (!Sql.of("has_schema").on(connection).exists()) {
        expireWhenIdle(connection, Duration.ZERO);
        createSchema.run();
        expireWhenIdle(connection, TIMEOUT);
      }
      fencePredecessor(connection);
      confirmedNanos = System.nanoTime();
      heartbeats.start();
      return true;
    } catch (SQLException e) {
      onFailure(e);
      attemptsToSkip = GRACE_ATTEMPTS;
      return false;
    }
  }

  private void fencePredecessor(Connection connection) throws SQLException, StartupException {
    Sql.of("set_token").on(connection).set("token", token).update();
    // Later sessions see the new token.
    List<Integer> remaining = new ArrayList<>(holders(connection, WRITERS));
    while (!remaining.isEmpty()) {
      for (int pid : remaining) {
        Sql.of("terminate_session").on(connection).set("pid", pid).run();
      }
      StartupException.pause(TERMINATION_POLL_INTERVAL);
      remaining.retainAll(holders(connection, WRITERS));
    }
  }

  @Override
  public void admit(Connection connection) throws SQLException {
    Sql.of("join_writers").on(connection).set("writers", WRITERS).run();
    requireToken(connection);
  }

  /** Returns whether the term is over. */
  public boolean hasEnded() {
    return ended;
  }

  /** Returns false if another process has taken over, or has had the time to. Does not block. */
  public boolean isConfirmed() {
    return !ended && System.nanoTime() - confirmedNanos < TIMEOUT.toNanos();
  }

  /** Releases the lock. Close the pool first. */
  @Override
  public void close() {
    ended = true;
    LockSupport.unpark(heartbeats);
    disconnect();
  }

  private void sendHeartbeats() {
    while (!ended) {
      try {
        Connection connection = session();
        requireToken(connection);
        confirmedNanos = System.nanoTime();
        // This process's previous session can hold the lock until it times out.
        if ((locked || tryLock(connection)) && failing) {
          LOG.info("This process holds the database lock again");
          failing = false;
        }
      } catch (SQLException | RuntimeException e) {
        onFailure(e);
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
    disconnect();
  }

  private void requireToken(Connection connection) throws SQLException {
    if (!HAS_TOKEN
        .on(connection)
        .set("token", token)
        .one(row -> row.getBoolean(1))
        .orElseThrow(ActiveLock::readOnly)) {
      ended = true;
      onLoss.run();
    }
    if (ended) {
      throw new IllegalStateException("this process is no longer the active one");
    }
  }

  private boolean tryLock(Connection connection) throws SQLException {
    locked =
        TRY_LOCK
            .on(connection)
            .set("election", ELECTION)
            .one(row -> row.getBoolean(1))
            .orElseThrow(ActiveLock::readOnly);
    return locked;
  }

  private static SQLException readOnly() {
    return new SQLException("the database is read-only", PSQLState.CONNECTION_REJECTED.getState());
  }

  private static List<Integer> holders(Connection connection, int lock) throws SQLException {
    return Sql.of("list_holders").on(connection).set("lock", lock).all(row -> row.getInt(1));
  }

  private Connection session() throws SQLException {
    Connection connection = session;
    if (connection == null) {
      locked = false;
      connection = source.open();
      session = connection;
      connection.setNetworkTimeout(
          Runnable::run, (int) STATEMENT_TIMEOUT.multipliedBy(2).toMillis());
      SessionSettings.apply(connection, STATEMENT_TIMEOUT, DbConfig.IDLE_IN_TRANSACTION_TIMEOUT);
      Sql.of("configure_session").on(connection).run();
      expireWhenIdle(connection, TIMEOUT);
    }
    return connection;
  }

  private static void expireWhenIdle(Connection connection, Duration after) throws SQLException {
    Sql.of("expire_when_idle")
        .on(connection)
        .set("timeout", String.valueOf(after.toMillis()))
        .run();
  }

  private void onFailure(Exception failure) {
    if (!failing && !ended) {
      LOG.warn("Failed to take or keep the database lock, retrying: {}", failure.getMessage());
    }
    failing = true;
    disconnect();
  }

  private void disconnect() {
    Connection connection = session;
    session = null;
    if (connection != null) {
      try {
        connection.close();
      } catch (SQLException e) {
        LOG.debug("Failed to close the session of the database lock", e);
      }
    }
  }
}
