package io.kodama.platform.db;

/**
 * The database is unreachable, is starting or timed out. The call may or may not have taken effect.
 */
public final class StoreUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StoreUnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
