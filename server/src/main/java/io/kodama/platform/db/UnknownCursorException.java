package io.kodama.platform.db;

/**
 * Thrown for a pagination cursor that the server did not issue, because it is forged or corrupted.
 */
public final class UnknownCursorException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnknownCursorException() {
    super("invalid pagination cursor");
  }
}
