package io.kodama.platform.db;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read replica that serves queries instead of the primary where it can. It may lag, restart or
 * fail at any time; the result is then empty and the caller queries the primary. After a failure it
 * is not used until its probe succeeds again, so it delays only the queries that were in flight.
 * Thread-safe; calls block for at most {@link #TIMEOUT}.
 */
final class Standby implements AutoCloseable {

  /** The outcome of a query to a database standby. */
  private enum StandbyOutcome {
    ANSWERED,
    /** The standby was behind the caller's known position, so the primary served the query. */
    BEHIND,
    /** The standby was unavailable, so the primary served the query. */
    AWAY
  }

  private static final Meter.Counters READS =
      new Meter.Counters(
          "kodama.standby.reads",
          "Reads attempted on the PostgreSQL standby, by outcome; the primary serves those that the"
              + " standby cannot",
          "outcome",
          StandbyOutcome.class);
  private static final Meter.Gauge LAG =
      new Meter.Gauge(
          "kodama.standby.lag.seconds", "Replication lag of the PostgreSQL standby, in seconds");

  private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
  private static final Sql IS_STANDBY = Sql.of("is_standby");
  private static final Sql GET_REPLAYED_POSITION = Sql.of("get_replayed_position");

  /** PostgreSQL's errors for an unsupported, disabled, missing or forbidden function. */
  private static final Set<String> REJECTIONS = Set.of("0A000", "55000", "42883", "42501");

  /** The maximum wait for a connection or a result before falling back to the primary. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** A healthy standby lags by a few milliseconds, which is worth waiting for. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMillis(50);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final HikariDataSource pool;
  private final StandbyLag lag = new StandbyLag(System::nanoTime);
  private final LongSupplier primaryPosition;
  private final Metrics metrics;
  private final RetryingDataSource dataSource;
  private final ReadinessProbe probe;
  private final FailoverMonitor failoverMonitor;
  private volatile boolean available;

  /** False if a server rejects the functions for WAL positions, as Amazon Aurora does. */
  private volatile boolean hasPositions = true;

  /**
   * Creates the standby's pool.
   *
   * @param primaryPosition returns the primary's WAL position in bytes
   */
  Standby(DbConfig config, LongSupplier primaryPosition, Metrics metrics) {
    DbConfig standbyConfig = new DbConfig(config.login(), config.poolSize(), TIMEOUT);
    this.dataSource = RetryingDataSource.forStandby(standbyConfig);
    try {
      dataSource.requireSessionPooling();
    } catch (SQLException e) {
      LOG.debug(
          "The standby is unreachable and will be checked when it connects: {}", e.getMessage());
    }
    HikariConfig poolConfig =
        ConnectionPool.hikariConfig(standbyConfig, dataSource, "kodama-standby");
    poolConfig.setReadOnly(true);
    poolConfig.setAutoCommit(true);
    this.pool = new HikariDataSource(poolConfig);
    this.primaryPosition = primaryPosition;
    this.metrics = metrics;
    metrics.register(READS);
    metrics.register(LAG, () -> hasPositions ? lag.seconds() : Double.NaN);
    this.probe = new ReadinessProbe(this::check);
    this.failoverMonitor = FailoverMonitor.start(dataSource, pool.getHikariPoolMXBean(), probe);
  }

  /**
   * Returns the result if the standby is available and the predicate finds the result recent
   * enough.
   */
  <T> Optional<T> query(String operation, Work<T> work, Predicate<T> isNewEnough) {
    return query(operation, work, isNewEnough, 0);
  }

  /**
   * Returns the result if the standby has reached, or soon reaches, the primary's current WAL
   * position.
   */
  <T> Optional<T> queryCurrent(String operation, Work<T> work) {
    return isAvailable() && hasPositions
        ? query(operation, work, any -> true, primaryPosition.getAsLong())
        : unavailable();
  }

  private boolean isAvailable() {
    return available && probe.isReady();
  }

  private <T> Optional<T> unavailable() {
    metrics.increment(StandbyOutcome.AWAY);
    return Optional.empty();
  }

  private <T> Optional<T> query(
      String operation, Work<T> work, Predicate<T> isNewEnough, long position) {
    if (!isAvailable()) {
      return unavailable();
    }
    try (Connection connection = pool.getConnection()) {
      if (hasReplayed(connection, position)) {
        T result = work.run(connection);
        if (isNewEnough.test(result)) {
          metrics.increment(StandbyOutcome.ANSWERED);
          return Optional.of(result);
        }
      }
      metrics.increment(StandbyOutcome.BEHIND);
      return Optional.empty();
    } catch (SQLException e) {
      available = false;
      LOG.atWarn()
          .log(
              "The standby is unavailable for \"{}\"; using the primary: {}",
              operation,
              e.toString());
      return unavailable();
    }
  }

  private static boolean hasReplayed(Connection connection, long position) throws SQLException {
    long end = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
    while (position > 0 && replayedPosition(connection).filter(at -> at >= position).isEmpty()) {
      if (System.nanoTime() > end) {
        return false;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
    return true;
  }

  /** Returns the replayed WAL position, or empty if the server is not a standby. */
  private static Optional<Long> replayedPosition(Connection connection) throws SQLException {
    return GET_REPLAYED_POSITION.on(connection).one(row -> row.getLong(1));
  }

  private boolean check() {
    Optional<String> rejection = Optional.empty();
    try {
      lag.recordPrimaryPosition(primaryPosition.getAsLong());
    } catch (RuntimeException e) {
      LOG.atDebug().setCause(e).log("Failed to read the WAL position of the primary");
      rejection = findRejection(e.getCause());
    }
    try (Connection connection = pool.getConnection()) {
      boolean isStandby = IS_STANDBY.on(connection).exists();
      if (isStandby) {
        setRejection(rejection.isPresent() ? rejection : recordReplayedPosition(connection));
      } else {
        // The server was promoted or never was a standby. The next connection may reach another
        // server.
        pool.evictConnection(connection);
      }
      available = isStandby;
      return isStandby;
    } catch (SQLException e) {
      LOG.atDebug().setCause(e).log("The standby is not responding");
      available = false;
      return false;
    }
  }

  /** Returns the error if the standby rejects the function. */
  private Optional<String> recordReplayedPosition(Connection connection) throws SQLException {
    try {
      replayedPosition(connection).ifPresent(lag::recordReplayedPosition);
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(findRejection(e).orElseThrow(() -> e));
    }
  }

  private static Optional<String> findRejection(@Nullable Throwable failure) {
    return failure instanceof SQLException e && REJECTIONS.contains(String.valueOf(e.getSQLState()))
        ? Optional.of(String.valueOf(e.getMessage()))
        : Optional.empty();
  }

  private void setRejection(Optional<String> rejection) {
    if (hasPositions && rejection.isPresent()) {
      LOG.warn(
          "db.read-url: the database does not report WAL positions, so the standby serves only"
              + " message history and its lag is not measured: {}",
          rejection.get());
    }
    hasPositions = rejection.isEmpty();
  }

  @Override
  public void close() {
    failoverMonitor.close();
    probe.close();
    dataSource.stopRetrying();
    pool.close();
  }
}
