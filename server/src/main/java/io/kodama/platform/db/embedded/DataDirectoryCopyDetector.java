package io.kodama.platform.db.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a copied data directory by recording its inode number inside it. A copy of a running
 * server's directory has files from different points in time, and the corruption can go unnoticed
 * for a long time.
 */
final class DataDirectoryCopyDetector {

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectoryCopyDetector.class);

  private final Path data;
  private final Path file;

  DataDirectoryCopyDetector(PostgresDirectory folder) {
    this.data = folder.data();
    this.file = folder.path().resolve("home");
  }

  /**
   * Logs a warning if the directory is a copy of a database that was not shut down. Call it before
   * the database starts.
   */
  boolean warnIfUnsafeCopy() throws IOException {
    boolean wasStopped = !Files.exists(data.resolve("postmaster.pid"));
    String original = DatabaseFiles.read(file);
    if (wasStopped || original.isEmpty() || original.equals(inodeNumber())) {
      return false;
    }
    LOG.warn(
        "{} was copied while its server was running or after it was killed. If it was running,"
            + " messages may be missing or corrupt; restore a backup created with 'kodama backup'"
            + " instead",
        data.resolve("../..").normalize());
    return true;
  }

  /** Records the current directory as the original. */
  void markAsOriginal() throws IOException {
    if (!DatabaseFiles.read(file).equals(inodeNumber())) {
      Files.writeString(file, inodeNumber() + "\n");
    }
  }

  private String inodeNumber() throws IOException {
    return String.valueOf(Files.getAttribute(data, "unix:ino"));
  }
}
