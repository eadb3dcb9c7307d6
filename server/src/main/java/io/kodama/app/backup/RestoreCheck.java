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
   * @param dataDirectory has the PostgreSQL programs, which are copied faster than unpacked
   * @return the number of messages in the backup
   * @throws StartupException if the backup is incomplete or corrupt
   */
  static long run(Path file, AgeIdentities identities, Path tempDirectory, Path dataDirectory)
      throws StartupException {
    try {
      FileTree.delete(tempDirectory);
      try {
        BackupRestorer.restoreDatabase(tempDirectory, file, identities);
        for (Path programs : FileTree.list(dataDirectory.resolve("postgres"), "programs-[0-9]*")) {
          FileTree.copy(
              programs.toRealPath(), tempDirectory.resolve("postgres/" + programs.getFileName()));
        }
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
