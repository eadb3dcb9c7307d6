package io.kodama.platform.db;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Translates the errors of PostgreSQL into the exceptions that {@link Database} documents. */
final class SqlErrors {

  private static final Set<String> RETRYABLE_SQL_STATES = Set.of("40001", "40P01");
  private static final Set<String> RETRYABLE_CONSTRAINTS =
      Set.of("messages_message_id_key", "messages_client_key", "push_devices_address");

  private SqlErrors() {}

  /** Returns whether the transaction lost a race, and may succeed when it is repeated. */
  static boolean isRace(SQLException e) {
    String state = e.getSQLState();
    return state != null
        && (RETRYABLE_SQL_STATES.contains(state) || (isUniqueViolation(e) && isRacingKey(e)));
  }

  private static boolean isUniqueViolation(SQLException e) {
    return "23505".equals(e.getSQLState());
  }

  private static @Nullable String constraintName(SQLException e) {
    ServerErrorMessage detail = e instanceof PSQLException p ? p.getServerErrorMessage() : null;
    return detail == null ? null : detail.getConstraint();
  }

  private static boolean isRacingKey(SQLException e) {
    String constraint = constraintName(e);
    return constraint != null && RETRYABLE_CONSTRAINTS.contains(constraint);
  }

  /**
   * Returns whether a new message collided with a stored one. That is never caused by the message's
   * content, so it is not reported as bad data.
   */
  private static boolean isMessageKeyViolation(SQLException e) {
    String constraint = constraintName(e);
    return isUniqueViolation(e) && constraint != null && constraint.startsWith("messages_");
  }

  static RuntimeException translate(String operation, SQLException e) {
    String state = e.getSQLState() == null ? "08000" : e.getSQLState();
    String message = operation + ": " + e.getMessage();
    if (isMessageKeyViolation(e)) {
      return new IllegalStateException(message, e);
    }
    if (isRace(e)) {
      return new StoreUnavailableException(message, e);
    }
    return switch (state.substring(0, 2)) {
      case "22", "23" -> new UnstorableException(message, e);
      case "08", "53", "55", "57", "58", "25", "40", "XX" ->
          new StoreUnavailableException(message, e);
      default -> new IllegalStateException(message, e);
    };
  }
}
