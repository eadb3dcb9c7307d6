package io.kodama.client;

import io.kodama.client.frame.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Indicates that the server rejected the request and that the client does not retry it. */
public final class RefusedException extends KodamaException {

  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final @Nullable String reason;
  private final @Nullable Duration retryAfter;

  public RefusedException(ErrorCode code, String message) {
    this(code, message, null, null);
  }

  RefusedException(
      ErrorCode code, String message, @Nullable Duration retryAfter, @Nullable String reason) {
    super(code + ": " + message);
    this.code = code;
    this.reason = reason;
    this.retryAfter = retryAfter;
  }

  public ErrorCode code() {
    return code;
  }

  /**
   * Returns what distinguishes this error from others with its code, such as {@code archived}, or
   * null.
   */
  public @Nullable String reason() {
    return reason;
  }

  /**
   * Returns how long to wait before sending again, as in slow mode, or null if the server gave no
   * delay.
   */
  public @Nullable Duration retryAfter() {
    return retryAfter;
  }
}
