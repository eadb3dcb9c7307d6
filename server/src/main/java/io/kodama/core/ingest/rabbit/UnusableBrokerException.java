package io.kodama.core.ingest.rabbit;

import org.jspecify.annotations.Nullable;

/**
 * The broker cannot be used, for a reason that the operator can mend; the message is one sentence
 * that says how.
 */
public final class UnusableBrokerException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  UnusableBrokerException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
