package io.kodama.platform.db;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.kodama.platform.config.DbConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to the primary, and their readiness. The pool replaces its connections after a
 * failover. Thread-safe.
 */
public final class ConnectionPool {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionPool.class);

  private static final int PROBE_TIMEOUT_MILLIS = 2_000;

  /** While the commit monitor gets responses, only one in this many probes runs a query. */
  private static final int POOLER_CHECK_RATIO = 5;

  /**
   * After a busy period, each connection holds about 10 MB of plans and catalog caches in
   * PostgreSQL.
   */
  private static final Duration IDLE_CONNECTION_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration CLUSTER_IDLE_CONNECTION_TIMEOUT = Duration.ofMinutes(10);

  private final DbConfig config;
  private final RetryingDataSource dataSource;
  private final HikariDataSource pool;
  private final BooleanSupplier hasResponded;
  private final ReadinessProbe probe;
  private final FailoverMonitor failoverMonitor;

  /** HikariCP lets these threads wait for their timeout even after it has closed. */
  private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();

  /** Set when a connection could not write, until the probe finds one that can. */
  private volatile boolean isReadOnly;

  private volatile boolean isClosing;
  private int probes;

  /**
   * @param hasResponded returns whether the commit monitor got a response since the previous call
   */
  ConnectionPool(DbConfig config, SessionGuard guard, BooleanSupplier hasResponded) {
    this.config = config;
    this.hasResponded = hasResponded;
    dataSource = new RetryingDataSource(config, "db.url");
    dataSource.setGuard(guard);
    pool = new HikariDataSource(hikariConfig(config, dataSource, "kodama"));
    probe = new ReadinessProbe(this::isHealthy);
    failoverMonitor = FailoverMonitor.start(dataSource, pool.getHikariPoolMXBean(), probe);
  }

  /** Returns the configuration for a pool. */
  static HikariConfig hikariConfig(DbConfig config, RetryingDataSource dataSource, String name) {
    HikariConfig hikari = new HikariConfig();
    hikari.setDataSource(dataSource);
    hikari.setMaximumPoolSize(config.poolSize());
    hikari.setMinimumIdle(Math.min(2, config.poolSize()));
    if (hikari.getMinimumIdle() < config.poolSize()) { // HikariCP warns for a pool of fixed size
      hikari.setIdleTimeout(IDLE_CONNECTION_TIMEOUT.toMillis());
    }
    hikari.setConnectionTimeout(config.timeout().toMillis());
    hikari.setInitializationFailTimeout(-1);
    hikari.setAutoCommit(false);
    hikari.setPoolName(name);
    return hikari;
  }

  /**
   * Keeps idle connections between bursts. A process of a cluster rarely needs its whole pool, and
   * a new connection must plan every statement again.
   */
  public void keepIdleConnections() {
    pool.getHikariConfigMXBean().setIdleTimeout(CLUSTER_IDLE_CONNECTION_TIMEOUT.toMillis());
  }

  /** Sets the work that each new connection to the primary runs before it enters the pool. */
  public void onConnect(Database.Work<?> work) {
    dataSource.onConnect(work);
  }

  /** Returns whether the database was writable within the last few seconds. Does not block. */
  public boolean isReady() {
    return !isReadOnly && probe.isReady();
  }

  /** Returns whether the database has stopped responding. Does not block. */
  public boolean isStalled() {
    return probe.isStalled();
  }

  public boolean isClosed() {
    return pool.isClosed();
  }

  Connection getConnection() throws SQLException {
    waiting.add(Thread.currentThread());
    try {
      if (isClosing) {
        throw new SQLException("the connection pool is closed");
      }
      return pool.getConnection();
    } finally {
      waiting.remove(Thread.currentThread());
    }
  }

  DbConfig config() {
    return config;
  }

  /** Returns the source of connections that are not pooled. */
  RetryingDataSource dataSource() {
    return dataSource;
  }

  /** A demoted primary keeps its connections open, and new ones may reach its successor. */
  void reconnectIfReadOnly(SQLException failure) {
    if (SessionState.READ_ONLY.equals(failure.getSQLState())) {
      LOG.warn("db.url: reconnecting to PostgreSQL because the server has become read-only");
      isReadOnly = true;
      pool.getHikariPoolMXBean().softEvictConnections();
    }
  }

  /** A pooler can change its mode while connections stay open. */
  private boolean keepsItsSession(Connection connection, SessionState session) throws SQLException {
    if (SessionPooling.hasOwnMark(connection, session)) {
      return true;
    }
    LOG.error("db.url: {}", SessionPooling.FAILURE_MESSAGE);
    dataSource.recheckPooling();
    pool.getHikariPoolMXBean().softEvictConnections();
    return false;
  }

  private boolean isHealthy() {
    if (hasResponded.getAsBoolean() && !isReadOnly && ++probes % POOLER_CHECK_RATIO != 0) {
      return true;
    }
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(true);
      connection.setNetworkTimeout(Runnable::run, PROBE_TIMEOUT_MILLIS);
      SessionState session = SessionState.of(connection);
      session.requireWritable();
      isReadOnly = false;
      return keepsItsSession(connection, session);
    } catch (SQLException e) {
      reconnectIfReadOnly(e);
      LOG.debug("The database is not responding: {}", e.getMessage());
      return false;
    }
  }

  /** Interrupts the threads that wait for a connection. Idempotent. */
  void close() {
    isClosing = true;
    waiting.forEach(Thread::interrupt);
    failoverMonitor.close();
    probe.close();
    dataSource.stopRetrying();
    pool.close();
  }
}
