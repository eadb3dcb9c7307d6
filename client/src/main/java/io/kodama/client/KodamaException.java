package io.kodama.client;

/** The base class of failures reported by the WebSocket client. */
public abstract sealed class KodamaException extends RuntimeException
    permits ClosedException,
        OutboxFullException,
        RefusedException,
        RequestTimeoutException,
        TooManyRequestsException,
        DisconnectedException,
        UnauthenticatedException {

  private static final long serialVersionUID = 1L;

  KodamaException(String message) {
    super(message);
  }
}
