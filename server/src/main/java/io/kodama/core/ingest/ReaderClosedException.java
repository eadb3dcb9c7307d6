package io.kodama.core.ingest;

import org.jspecify.annotations.Nullable;

/** Thrown when a reader has lost its connection. Its unsettled drafts will be redelivered. */
public final class ReaderClosedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ReaderClosedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
