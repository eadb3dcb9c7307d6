package io.kodama.platform.rabbit;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the broker is unusable for a reason that the operator can fix. The message is one
 * sentence that explains how.
 */
public final class UnusableBrokerException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnusableBrokerException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
