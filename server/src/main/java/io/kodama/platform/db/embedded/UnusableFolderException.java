package io.kodama.platform.db.embedded;

import java.io.IOException;

/**
 * The data folder is of no use to PostgreSQL; the message is one sentence that says how to mend it.
 */
public final class UnusableFolderException extends IOException {

  private static final long serialVersionUID = 1L;

  UnusableFolderException(String message) {
    super(message);
  }
}
