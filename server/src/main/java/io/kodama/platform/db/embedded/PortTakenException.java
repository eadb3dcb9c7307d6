package io.kodama.platform.db.embedded;

import java.io.IOException;

/** Somebody else took the port between our choice and its use. */
final class PortTakenException extends IOException {

  private static final long serialVersionUID = 1L;

  PortTakenException(int port) {
    super("port " + port + " is in use by another program");
  }
}
