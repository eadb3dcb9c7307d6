package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Path;

/** Another server, in this process or another, has the data folder. */
public final class DataFolderInUseException extends IOException {

  private static final long serialVersionUID = 1L;

  DataFolderInUseException(Path dataFolder) {
    super(
        "the data folder "
            + dataFolder
            + " is in use by another Kodama server; choose another with --data");
  }
}
