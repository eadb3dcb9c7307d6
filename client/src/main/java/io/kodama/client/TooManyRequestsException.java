package io.kodama.client;

/** Indicates that too many requests are pending in the client. Nothing was sent. */
public final class TooManyRequestsException extends KodamaException {

  private static final long serialVersionUID = 1L;

  public TooManyRequestsException(String message) {
    super(message);
  }
}
