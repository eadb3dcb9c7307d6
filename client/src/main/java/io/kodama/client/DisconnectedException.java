package io.kodama.client;

/** Indicates that the connection was lost or unavailable during a call that is not retried. */
public final class DisconnectedException extends KodamaException {

  private static final long serialVersionUID = 1L;

  public DisconnectedException(String message) {
    super(message);
  }
}
