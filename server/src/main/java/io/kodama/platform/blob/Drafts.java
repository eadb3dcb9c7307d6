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

/** Files on this machine that are still being written. Any thread; blocks. */
public final class Drafts {

  private static final Logger LOG = LoggerFactory.getLogger(Drafts.class);

  /** Nobody writes at one file for so long: an upload ends when it is silent for half a minute. */
  private static final Duration ABANDONED = Duration.ofDays(2);

  private final Path folder;
  private final SyncTurns turns;

  /**
   * Removes what a crash left there.
   *
   * @param folder is made when it is not there
   * @param turns of the disk where it is
   * @throws IOException when it cannot be used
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

  /** A new empty one. */
  public Path add() throws IOException {
    return Files.createTempFile(folder, "", "");
  }

  /** Writes one of them, which is empty, at the pace of the disk. */
  public OutputStream write(Path draft) throws IOException {
    return new DraftStream(draft, turns);
  }

  /** How many bytes there is still room for. */
  public long freeBytes() {
    try {
      return Files.getFileStore(folder).getUsableSpace();
    } catch (IOException e) {
      LOG.debug("nobody can say how much room {} has", folder, e);
      return Long.MAX_VALUE;
    }
  }
}
