package io.kodama.platform.db;

/**
 * The database permanently rejects the data. Retrying does not help, but splitting the batch does.
 */
public final class UnstorableException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnstorableException(String message, Throwable cause) {
    super(message, cause);
  }
}
