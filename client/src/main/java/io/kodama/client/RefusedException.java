package io.kodama.client;

import io.kodama.client.frame.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Indicates that the server rejected the request and that the client does not retry it. */
public final class RefusedException extends KodamaException {

  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final @Nullable Duration retryAfter;

  public RefusedException(ErrorCode code, String message) {
    this(code, message, null);
  }

  RefusedException(ErrorCode code, String message, @Nullable Duration retryAfter) {
    super(code + ": " + message);
    this.code = code;
    this.retryAfter = retryAfter;
  }

  public ErrorCode code() {
    return code;
  }

  /**
   * Returns how long to wait before sending again, as in slow mode, or null if the server gave no
   * delay.
   */
  public @Nullable Duration retryAfter() {
    return retryAfter;
  }
}
