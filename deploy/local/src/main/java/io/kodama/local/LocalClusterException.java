package io.kodama.local;

import org.jspecify.annotations.Nullable;

/**
 * An error that the user can fix. The message is one sentence that states the problem and the
 * remedy.
 */
public final class LocalClusterException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public LocalClusterException(String message) {
    this(message, null);
  }

  public LocalClusterException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
