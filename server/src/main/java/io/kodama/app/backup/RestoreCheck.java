package io.kodama.app.backup;

import io.kodama.platform.db.embedded.DatabaseIntegrityCheck;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Path;

/** Verifies a backup by restoring it next to the running server and reading all of it. */
final class RestoreCheck {

  private RestoreCheck() {}

  /**
   * Runs the check.
   *
   * @param tempDirectory a temporary folder with space for a second database
   * @return the number of messages in the backup
   * @throws StartupException if the backup is incomplete or corrupt
   */
  static long run(Path file, Path tempDirectory) throws StartupException {
    try {
      FileTree.delete(tempDirectory);
      try {
        BackupRestorer.restoreDatabase(tempDirectory, file);
        return DatabaseIntegrityCheck.run(tempDirectory);
      } finally {
        FileTree.delete(tempDirectory);
      }
    } catch (IOException e) {
      throw new StartupException(
          "The test restore of %s failed (%s).".formatted(file, StartupException.rootMessage(e)),
          e);
    }
  }
}
