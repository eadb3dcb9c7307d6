package io.kodama.client;

/** Indicates that no valid token exists and none can be obtained. */
public final class UnauthenticatedException extends KodamaException {

  private static final long serialVersionUID = 1L;

  public UnauthenticatedException(String message) {
    super(message);
  }
}
