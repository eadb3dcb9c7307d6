package io.kodama.platform.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Local temporary files that are still being written. Thread-safe and blocking. */
public final class Drafts {

  private static final Logger LOG = LoggerFactory.getLogger(Drafts.class);

  /**
   * No file is left unwritten for this long, because an upload is aborted after 30 idle seconds.
   */
  private static final Duration ABANDONED = Duration.ofDays(2);

  private final Path folder;
  private final SyncTurns turns;

  /**
   * Opens the folder and deletes files left by a crash.
   *
   * @param folder created if it does not exist
   * @param turns the sync queue of its disk
   * @throws IOException if the folder cannot be used
   */
  public Drafts(Path folder, SyncTurns turns) throws IOException {
    this.turns = turns;
    this.folder = Files.createDirectories(folder.toAbsolutePath().normalize());
    removeAbandoned();
  }

  private void removeAbandoned() throws IOException {
    Instant before = Instant.now().minus(ABANDONED);
    try (DirectoryStream<Path> old = Files.newDirectoryStream(folder)) {
      for (Path draft : old) {
        if (Files.getLastModifiedTime(draft).toInstant().isBefore(before)) {
          Files.deleteIfExists(draft);
          LOG.info("a file was removed that was never sent to its end");
        }
      }
    } catch (NoSuchFileException e) {
      LOG.debug("another process removed it first: {}", e.toString());
    }
  }

  /** Creates an empty temporary file. */
  public Path add() throws IOException {
    return Files.createTempFile(folder, "", "");
  }

  /** Opens an empty temporary file for paced writing. */
  public OutputStream write(Path draft) throws IOException {
    return new DraftStream(draft, turns);
  }

  /** Returns the free disk space in bytes. */
  public long freeBytes() {
    try {
      return Files.getFileStore(folder).getUsableSpace();
    } catch (IOException e) {
      LOG.debug("nobody can say how much room {} has", folder, e);
      return Long.MAX_VALUE;
    }
  }
}
