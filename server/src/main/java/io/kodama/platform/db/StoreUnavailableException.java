package io.kodama.platform.db;

import java.sql.SQLException;

/**
 * The database is unreachable, is starting or timed out. The call may or may not have taken effect.
 */
public final class StoreUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StoreUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns whether PostgreSQL reported {@code disk_full}. */
  public boolean isDiskFull() {
    return getCause() instanceof SQLException cause && "53100".equals(cause.getSQLState());
  }
}
