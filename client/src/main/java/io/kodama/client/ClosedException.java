package io.kodama.client;

/** Indicates that the client was closed or stopped permanently before the call completed. */
public final class ClosedException extends KodamaException {

  private static final long serialVersionUID = 1L;

  public ClosedException(String message) {
    super(message);
  }
}
