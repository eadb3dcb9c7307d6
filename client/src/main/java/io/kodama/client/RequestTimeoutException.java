package io.kodama.client;

/** Indicates that no response arrived in time. The request may or may not have taken effect. */
public final class RequestTimeoutException extends KodamaException {

  private static final long serialVersionUID = 1L;

  public RequestTimeoutException(String message) {
    super(message);
  }
}
