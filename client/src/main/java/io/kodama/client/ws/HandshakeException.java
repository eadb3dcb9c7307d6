package io.kodama.client.ws;

import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Indicates that the server did not accept the WebSocket upgrade. */
public final class HandshakeException extends IOException {

  private static final long serialVersionUID = 1L;

  private final int status;
  private final @Nullable Duration retryAfter;

  HandshakeException(String message, int status, @Nullable Duration retryAfter) {
    super(message);
    this.status = status;
    this.retryAfter = retryAfter;
  }

  /** Returns the HTTP status code, or 0 if the response was not HTTP. */
  public int status() {
    return status;
  }

  /** Returns the value of {@code Retry-After} in whole seconds, or null. */
  public @Nullable Duration retryAfter() {
    return retryAfter;
  }
}
