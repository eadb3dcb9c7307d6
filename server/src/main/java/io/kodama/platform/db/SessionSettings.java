package io.kodama.platform.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The settings of every database session, which override the defaults of the server, the database
 * and the role. They are applied in one round trip when the connection opens, because PgBouncer and
 * RDS Proxy reject or drop startup options.
 */
public final class SessionSettings {

  private static final Sql OVERRIDE_DEFAULTS = Sql.of("override_defaults");
  private static final Sql CONFIGURE = Sql.combine(OVERRIDE_DEFAULTS, Sql.of("configure_session"));

  private SessionSettings() {}

  /** Prepares a connection in autocommit mode for a migration or a bulk copy. */
  public static void applyWithoutTimeouts(Connection connection) throws SQLException {
    OVERRIDE_DEFAULTS.on(connection).run();
    connection.setNetworkTimeout(Runnable::run, 0);
  }

  /** Applies the settings to a connection in autocommit mode. */
  static void apply(
      Connection connection, Duration statementTimeout, Duration idleInTransactionTimeout)
      throws SQLException {
    CONFIGURE
        .on(connection)
        .set("statement_timeout", String.valueOf(statementTimeout.toMillis()))
        .set("idle_timeout", String.valueOf(idleInTransactionTimeout.toMillis()))
        .run();
  }
}
