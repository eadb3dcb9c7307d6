package io.kodama.platform.blob.folder;

import io.kodama.model.UploadId;
import io.kodama.platform.blob.SyncTurns;
import io.kodama.platform.blob.UploadParts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores parts in one folder per upload, next to the files of a {@link FolderVault}. */
final class FolderParts implements UploadParts {

  private static final Logger LOG = LoggerFactory.getLogger(FolderParts.class);
  private static final String UPLOADS = "uploads";

  private final Path uploads;
  private final SyncTurns turns;

  /**
   * @param folder the folder of the blob store that creates the temporary files
   * @param turns the sync queue of its disk
   * @throws IOException if the folder cannot be used
   */
  FolderParts(Path folder, SyncTurns turns) throws IOException {
    this.turns = turns;
    this.uploads = Files.createDirectories(folder.toAbsolutePath().normalize().resolve(UPLOADS));
  }

  @Override
  public void removeUntouched(Instant since) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(uploads)) {
      for (Path upload : all) {
        if (Files.getLastModifiedTime(upload).toInstant().isBefore(since)) {
          remove(upload);
        }
      }
    } catch (NoSuchFileException e) {
      LOG.debug("another process removed it first: {}", e.toString());
    }
  }

  @Override
  public void keep(UploadId upload, long part, Path draft) throws IOException {
    turns.sync(draft, StandardOpenOption.WRITE);
    Path home = home(upload);
    if (!Files.isDirectory(home)) {
      Files.createDirectories(home);
      turns.sync(uploads, StandardOpenOption.READ);
    }
    Files.move(draft, home.resolve(Long.toString(part)), StandardCopyOption.ATOMIC_MOVE);
    turns.sync(home, StandardOpenOption.READ);
  }

  @Override
  public InputStream read(UploadId upload, long part) throws IOException {
    return Files.newInputStream(home(upload).resolve(Long.toString(part)));
  }

  @Override
  public void remove(UploadId upload) throws IOException {
    remove(home(upload));
  }

  private static void remove(Path home) throws IOException {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(home)) {
      for (Path part : parts) {
        Files.deleteIfExists(part);
      }
    } catch (NoSuchFileException e) {
      return; // no part was stored, or another process deleted the folder first
    }
    Files.deleteIfExists(home);
  }

  private Path home(UploadId upload) {
    return uploads.resolve(upload.toString());
  }
}
