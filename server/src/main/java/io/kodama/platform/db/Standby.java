package io.kodama.platform.db;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.Database.Work;
import io.kodama.platform.telemetry.Metrics;
import io.kodama.platform.telemetry.Metrics.AskedStandby;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read replica that serves queries instead of the primary where it can. It may lag, restart or
 * fail at any time; the result is then empty and the caller queries the primary. After a failure it
 * is not used until its probe succeeds again, so it delays only the queries that were in flight.
 * Thread-safe; calls block for at most {@link #PATIENCE}.
 */
public final class Standby implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Standby.class);
  private static final Sql REPLAYED = Sql.of("database", "replayed_position");

  /** The maximum wait for a connection or a result before falling back to the primary. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** A healthy standby lags by a few milliseconds, which is worth waiting for. */
  private static final Duration CATCHING_UP = Duration.ofMillis(50);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(2);

  private final HikariDataSource pool;
  private final StandbyLag lag = new StandbyLag(System::nanoTime);
  private final LongSupplier written;
  private final Metrics metrics;
  private final ReadinessProbe probe;
  private volatile boolean answering;

  /**
   * Creates the standby's pool.
   *
   * @param written returns the primary's WAL position in bytes
   */
  public Standby(DbConfig config, LongSupplier written, Metrics metrics) {
    DbConfig impatient =
        new DbConfig(config.url(), config.user(), config.password(), config.poolSize(), PATIENCE);
    PatientConnector connector = new PatientConnector(impatient, "db.read-url");
    try {
      connector.requireSessionPooling();
    } catch (SQLException e) {
      LOG.debug("the standby is unreachable; it is checked when it connects: {}", e.getMessage());
    }
    HikariConfig connections = Database.connections(impatient, connector, "kodama-standby");
    connections.setReadOnly(true);
    connections.setAutoCommit(true);
    this.pool = new HikariDataSource(connections);
    this.written = written;
    this.metrics = metrics;
    metrics.standbyLag(lag, StandbyLag::seconds);
    this.probe = new ReadinessProbe(this::look);
  }

  /**
   * Returns the result if the standby is available and the predicate finds the result recent
   * enough.
   */
  public <T> Optional<T> ask(String what, Work<T> question, Predicate<T> isNewEnough) {
    return ask(what, question, isNewEnough, 0);
  }

  /**
   * Returns the result if the standby has reached, or soon reaches, the primary's current WAL
   * position.
   */
  public <T> Optional<T> askAsOfNow(String what, Work<T> question) {
    return isAnswering() ? ask(what, question, any -> true, written.getAsLong()) : away();
  }

  private boolean isAnswering() {
    return answering && probe.isReady();
  }

  private <T> Optional<T> away() {
    metrics.asked(AskedStandby.AWAY);
    return Optional.empty();
  }

  private <T> Optional<T> ask(
      String what, Work<T> question, Predicate<T> isNewEnough, long position) {
    if (!isAnswering()) {
      return away();
    }
    try (Connection connection = pool.getConnection()) {
      if (hasReplayed(connection, position)) {
        T answer = question.run(connection);
        if (isNewEnough.test(answer)) {
          metrics.asked(AskedStandby.ANSWERED);
          return Optional.of(answer);
        }
      }
      metrics.asked(AskedStandby.BEHIND);
      return Optional.empty();
    } catch (SQLException e) {
      answering = false;
      LOG.atWarn().log("{}: the standby does not answer, the primary does: {}", what, e.toString());
      return away();
    }
  }

  private static boolean hasReplayed(Connection connection, long position) throws SQLException {
    long end = System.nanoTime() + CATCHING_UP.toNanos();
    while (position > 0 && replayed(connection).filter(at -> at >= position).isEmpty()) {
      if (System.nanoTime() > end) {
        return false;
      }
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
    }
    return true;
  }

  /** Returns the replayed WAL position, or empty if the server is not a standby. */
  private static Optional<Long> replayed(Connection connection) throws SQLException {
    try (Query statement = REPLAYED.on(connection)) {
      return statement.one(row -> row.getLong(1));
    }
  }

  private boolean look() {
    try {
      lag.wrote(written.getAsLong());
    } catch (RuntimeException e) {
      LOG.atDebug().setCause(e).log("the primary does not say how much it has written");
    }
    try (Connection connection = pool.getConnection()) {
      Optional<Long> replayed = replayed(connection);
      if (replayed.isEmpty()) {
        // The server was promoted or never was a standby. The next connection may reach another
        // server.
        pool.evictConnection(connection);
      } else {
        lag.replayed(replayed.get());
      }
      answering = replayed.isPresent();
      return answering;
    } catch (SQLException e) {
      LOG.atDebug().setCause(e).log("the standby does not answer");
      answering = false;
      return false;
    }
  }

  @Override
  public void close() {
    probe.close();
    pool.close();
  }
}
