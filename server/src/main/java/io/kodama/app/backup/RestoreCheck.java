package io.kodama.app.backup;

import io.kodama.platform.db.embedded.DatabaseCheck;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartFailure;
import java.io.IOException;
import java.nio.file.Path;

/** Verifies a backup by restoring it next to the running server and reading all of it. */
final class RestoreCheck {

  private RestoreCheck() {}

  /**
   * Runs the check.
   *
   * @param place a temporary folder with space for a second database
   * @return the number of messages in the backup
   * @throws StartFailure if the backup is incomplete or corrupt
   */
  static long run(Path file, Path place) throws StartFailure {
    try {
      FileTree.delete(place);
      try {
        Restoration.unpackDatabase(place, file);
        return DatabaseCheck.run(place);
      } finally {
        FileTree.delete(place);
      }
    } catch (IOException e) {
      throw new StartFailure(
          "what %s has cannot be read (%s)".formatted(file, StartFailure.root(e)), e);
    }
  }
}
