package io.kodama.platform.db.embedded;

import java.io.IOException;

/** Thrown if another process bound the chosen port before PostgreSQL could. */
final class PortInUseException extends IOException {

  private static final long serialVersionUID = 1L;

  PortInUseException(int port) {
    super("port " + port + " is in use by another program");
  }
}
