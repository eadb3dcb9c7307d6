package io.kodama.platform.db;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.version.ClusterVersions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs statements and transactions, and holds the services that the users of one database share.
 * Thread-safe. Statements block and must run on virtual threads.
 *
 * <p>A transaction that loses a race (a serialization failure, a deadlock or a concurrent insert of
 * the same key) is retried a few times. Other errors become {@link StoreUnavailableException} if
 * the database is unavailable, {@link UnstorableException} if it rejects the data, or {@link
 * IllegalStateException} if the statement is wrong, which must not be mistaken for bad data.
 */
public class Database implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);
  private static final Sql GET_WAL_POSITION = Sql.of("get_wal_position");

  private static final int MAX_ATTEMPTS = 5;

  private final DatabaseClock clock = new DatabaseClock(this);
  private final InstallationValues installation = new InstallationValues(this);
  private final CommitMonitor commitMonitor = new CommitMonitor(new CommitQuery(this));
  private final ClusterVersions versions = new ClusterVersions();
  private final ConnectionPool pool;
  private volatile @Nullable Standby standby;

  /** Opens the pool. The database does not need to be available yet. */
  public Database(DbConfig config) {
    this(config, SessionGuard.NONE);
  }

  /** Opens a pool that uses only the sessions that a guard admits. */
  public Database(DbConfig config, SessionGuard guard) {
    pool = new ConnectionPool(config, guard, commitMonitor::takeResponse);
  }

  public ConnectionPool pool() {
    return pool;
  }

  public InstallationValues installation() {
    return installation;
  }

  public CommitMonitor commitMonitor() {
    return commitMonitor;
  }

  public DatabaseClock clock() {
    return clock;
  }

  /** Returns the versions of the processes that share this database. */
  public ClusterVersions versions() {
    return versions;
  }

  /**
   * Routes reads to a standby where possible. The primary serves any read that the standby cannot
   * serve or has not caught up with.
   *
   * @throws ConfigException if the standby is behind a pooler that shares sessions
   */
  public void useStandby(DbConfig standbyConfig, Metrics metrics) {
    standby = new Standby(standbyConfig, this::currentWalPosition, metrics);
  }

  private long currentWalPosition() {
    return query(GET_WAL_POSITION).single(row -> row.getLong(1));
  }

  @Override
  public void close() {
    Standby currentStandby = standby;
    if (currentStandby != null) {
      currentStandby.close();
    }

    commitMonitor.close();
    pool.close();
  }

  /** Runs statements on one connection. */
  public interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  /** Returns a statement that runs in {@linkplain #autocommit auto-commit mode}. */
  public PooledQuery query(Sql sql) {
    return new PooledQuery(sql, this::autocommit);
  }

  /** Returns a statement that runs in its own {@linkplain #transact transaction}. */
  public PooledQuery write(Sql sql) {
    return new PooledQuery(sql, this::transact);
  }

  /** Returns a query that {@linkplain #read(String, Work) may run on a standby}. */
  public PooledQuery read(Sql sql) {
    return new PooledQuery(sql, this::read);
  }

  /**
   * Runs a single query that sees everything committed so far, possibly on a standby. Using the
   * standby costs the primary one short query for its WAL position, so use this for queries that
   * are more expensive than that.
   */
  public <T> T read(String operation, Work<T> query) {
    Standby currentStandby = standby;
    return Optional.ofNullable(currentStandby)
        .flatMap(replica -> replica.queryCurrent(operation, query))
        .orElseGet(() -> autocommit(operation, query));
  }

  /**
   * Runs a single query, possibly on a standby. The standby's result is used only if the predicate
   * finds it recent enough.
   */
  public <T> T read(String operation, Work<T> query, Predicate<T> isNewEnough) {
    Standby currentStandby = standby;
    return Optional.ofNullable(currentStandby)
        .flatMap(replica -> replica.query(operation, query, isNewEnough))
        .orElseGet(() -> autocommit(operation, query));
  }

  /** Runs work as one transaction: committed when it returns, rolled back when it throws. */
  public <T> T transact(String operation, Work<T> work) {
    T result = retryOnRace(operation, () -> inTransaction(work));
    commitMonitor.onLocalUse();
    return result;
  }

  /** Runs a single statement in auto-commit mode, which takes one round trip instead of two. */
  public <T> T autocommit(String operation, Work<T> statement) {
    T result = poll(operation, statement);
    commitMonitor.onLocalUse();
    return result;
  }

  /** Like {@link #autocommit}, but does not end the commit monitor's idle interval. */
  <T> T poll(String operation, Work<T> query) {
    return retryOnRace(operation, () -> inAutocommit(query));
  }

  private interface Attempt<T> {
    T run() throws SQLException;
  }

  private <T> T retryOnRace(String operation, Attempt<T> work) {
    for (int attempt = 1; ; attempt++) {
      try {
        return work.run();
      } catch (SQLException e) {
        pool.reconnectIfReadOnly(e);
        if (attempt == MAX_ATTEMPTS || !SqlErrors.isRace(e)) {
          throw SqlErrors.translate(operation, e);
        }
        LOG.debug("Retrying \"{}\" after a transaction conflict: {}", operation, e.getMessage());
      }
    }
  }

  private <T> T inAutocommit(Work<T> statement) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(true); // reset when the connection returns to the pool
      return statement.run(connection);
    }
  }

  private <T> T inTransaction(Work<T> work) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      try {
        beginTransaction(connection);
        T result = work.run(connection);
        connection.commit();
        return result;
      } catch (SQLException | RuntimeException e) {
        rollback(connection, e);
        throw e;
      }
    }
  }

  /** Called at the start of each transaction. Does nothing by default. */
  protected void beginTransaction(Connection connection) throws SQLException {}

  private static void rollback(Connection connection, Exception cause) {
    try {
      connection.rollback();
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
  }
}
