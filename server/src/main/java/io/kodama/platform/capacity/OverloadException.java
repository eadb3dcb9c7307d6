package io.kodama.platform.capacity;

import java.time.Duration;

/** Rejects or ends work because of a limit. The message is meant for the client. */
public final class OverloadException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** Why the work was rejected or ended. */
  public enum Reason {
    /** The owner has used its share. */
    OVER_SHARE,
    /** All owners together have used the capacity. */
    FULL,
    /** The work took too long. */
    DEADLINE,
    /** The client has left, or the server is stopping. */
    CANCELLED
  }

  private final Reason reason;

  public OverloadException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  public Duration retryAfter() {
    return RETRY_AFTER;
  }
}
