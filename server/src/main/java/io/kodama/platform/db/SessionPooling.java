package io.kodama.platform.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.postgresql.PGConnection;

/**
 * Detects a connection pooler that moves a client between database sessions, as PgBouncer does in
 * transaction and statement mode. {@link SessionSettings}, prepared statements and the write
 * numbers of the external message store all require one session per connection.
 *
 * <p>Poolers do not report their mode to clients, so each connection stores a mark in its session
 * and reads it back in later transactions. All connections must be in autocommit mode.
 */
public final class SessionPooling {

  /** Explains a failed check, after the name of the setting that holds the URL. */
  public static final String FAILURE_MESSAGE =
      "the connection pooler at this address shares database sessions between clients"
          + " (transaction or statement pooling), so durable commits and lock timeouts cannot be"
          + " guaranteed. Set pool_mode = session for Kodama's database or user, or connect to"
          + " PostgreSQL directly";

  private static final Sql GET_BACKEND_PID = Sql.of("get_backend_pid");
  private static final Sql MARK = Sql.of("mark_session");

  /** An idle pooler fails the first round; a busy one may return the same session by chance. */
  private static final int ROUNDS = 16;

  private SessionPooling() {}

  /** Opens a connection, which the caller closes. */
  interface Connector {
    Connection open() throws SQLException;
  }

  /** Returns whether connections keep their sessions. Opens up to two connections for the check. */
  static boolean keepsSessions(Connector connector) throws SQLException {
    try (Connection first = connector.open()) {
      if (isDirect(first)) {
        return true;
      }
      try (Connection second = connector.open()) {
        return keepSessions(first, second);
      }
    }
  }

  /**
   * Returns whether there is no pooler. A pooler announces its own process ID when the connection
   * opens.
   */
  private static boolean isDirect(Connection connection) throws SQLException {
    return GET_BACKEND_PID.on(connection).single(row -> row.getInt(1))
        == driver(connection).getBackendPID();
  }

  private static boolean keepSessions(Connection first, Connection second) throws SQLException {
    mark(first);
    mark(second);
    for (int round = 0; round < ROUNDS; round++) {
      // Strict alternation would pass a pooler that rotates between two sessions.
      for (Connection connection : List.of(first, first, second)) {
        if (!hasOwnMark(connection, SessionState.of(connection))) {
          return false;
        }
      }
    }
    return true;
  }

  /** Stores the connection's mark in its current session. */
  static void mark(Connection connection) throws SQLException {
    MARK.on(connection).set("mark", markOf(connection)).run();
  }

  /** Returns whether the connection still uses the session that it marked. */
  static boolean hasOwnMark(Connection connection, SessionState session) throws SQLException {
    return session.mark().equals(markOf(connection));
  }

  private static String markOf(Connection connection) throws SQLException {
    PGConnection driver = driver(connection);
    return driver.getBackendPID() + "-" + System.identityHashCode(driver);
  }

  private static PGConnection driver(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class);
  }
}
