package io.kodama.platform.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Local temporary files that are still being written. Thread-safe and blocking. */
public final class TempFileDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(TempFileDirectory.class);

  /**
   * No file is left unwritten for this long, because an upload is aborted after 30 idle seconds.
   */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(2);

  /** Matches uploads and nightly backups in transit. The folder may also contain other files. */
  private static final Pattern TEMP_NAME =
      Pattern.compile("\\d{10,20}|\\.+kodama-.*\\.tar\\.gz(\\.unfinished)?");

  private final Path folder;
  private final DiskSyncQueue syncQueue;

  /**
   * Opens the folder and deletes files left by a crash.
   *
   * @param folder created if it does not exist
   * @param syncQueue the sync queue of its disk
   * @throws IOException if the folder cannot be used
   */
  public TempFileDirectory(Path folder, DiskSyncQueue syncQueue) throws IOException {
    this.syncQueue = syncQueue;
    this.folder = Files.createDirectories(folder.toAbsolutePath().normalize());
    deleteAbandoned();
  }

  private void deleteAbandoned() throws IOException {
    Instant cutoff = Instant.now().minus(ABANDONED_AFTER);
    try (DirectoryStream<Path> old = Files.newDirectoryStream(folder)) {
      for (Path tempFile : old) {
        if (TEMP_NAME.matcher(tempFile.getFileName().toString()).matches()
            && Files.getLastModifiedTime(tempFile).toInstant().isBefore(cutoff)) {
          Files.deleteIfExists(tempFile);
          LOG.info("Removed the temporary file of an abandoned upload");
        }
      }
    } catch (NoSuchFileException e) {
      LOG.debug("Another process already removed the file: {}", e.toString());
    }
  }

  /** Creates an empty temporary file. */
  public Path create() throws IOException {
    return Files.createTempFile(folder, "", "");
  }

  /** Opens an empty temporary file for paced writing. */
  public OutputStream openForWriting(Path tempFile) throws IOException {
    return new PacedFileOutputStream(tempFile, syncQueue);
  }

  /** Returns the free disk space in bytes. */
  public long freeBytes() {
    try {
      return Files.getFileStore(folder).getUsableSpace();
    } catch (IOException e) {
      LOG.debug("Failed to read the free disk space of {}", folder, e);
      return Long.MAX_VALUE;
    }
  }
}
