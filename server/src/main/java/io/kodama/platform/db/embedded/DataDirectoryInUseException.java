package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if another server, in this process or another, has locked the data directory. */
public final class DataDirectoryInUseException extends IOException {

  private static final long serialVersionUID = 1L;

  DataDirectoryInUseException(Path dataFolder) {
    super(
        "the data folder "
            + dataFolder
            + " is in use by another Kodama server; choose another with --data");
  }
}
