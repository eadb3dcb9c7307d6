package io.kodama.platform.db.embedded;

import java.io.IOException;

/**
 * Thrown if PostgreSQL cannot use the data directory. The message is one sentence that gives the
 * fix.
 */
public final class UnusableDataDirectoryException extends IOException {

  private static final long serialVersionUID = 1L;

  UnusableDataDirectoryException(String message) {
    super(message);
  }
}
