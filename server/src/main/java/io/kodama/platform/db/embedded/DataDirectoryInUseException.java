package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown if another server, in this process or another, has locked the data directory. */
public final class DataDirectoryInUseException extends IOException {

  private static final long serialVersionUID = 1L;

  DataDirectoryInUseException(Path dataFolder) {
    super(
        "The data directory "
            + dataFolder
            + " is in use by another Kodama server. Stop that server, or choose another directory"
            + " with --data.");
  }
}
