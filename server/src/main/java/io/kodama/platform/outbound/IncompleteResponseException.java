package io.kodama.platform.outbound;

import java.io.IOException;

/** The status of a response arrived, but its body was too large, too slow or malformed. */
final class IncompleteResponseException extends IOException {
  private static final long serialVersionUID = 1L;

  private final int status;

  IncompleteResponseException(int status, IOException cause) {
    super(
        "failed to read the body of a %d response: %s".formatted(status, cause.getMessage()),
        cause);
    this.status = status;
  }

  int status() {
    return status;
  }
}
