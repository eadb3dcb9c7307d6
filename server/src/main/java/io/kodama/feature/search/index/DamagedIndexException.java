package io.kodama.feature.search.index;

import java.io.IOException;
import java.nio.file.Path;

/** Files of an index are missing or corrupt, so that it must be deleted and rebuilt. */
public final class DamagedIndexException extends IOException {

  private static final long serialVersionUID = 1L;

  public DamagedIndexException(Path folder, Throwable cause) {
    super("The search index in " + folder + " is damaged", cause);
  }
}
