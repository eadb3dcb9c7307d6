package io.kodama.app.backup;

import io.kodama.platform.db.embedded.DatabaseCheck;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartFailure;
import java.io.IOException;
import java.nio.file.Path;

/** Brings a backup back beside the server that wrote it, and reads all of it. */
final class RestoreCheck {

  private RestoreCheck() {}

  /**
   * @param place for the time of it; has room for a second database
   * @return how many messages it has
   * @throws StartFailure when it is not whole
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
