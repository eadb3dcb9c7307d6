package io.kodama.platform.blob.folder;

import io.kodama.model.FileId;
import io.kodama.platform.blob.Drafts;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.Source;
import io.kodama.platform.blob.SyncTurns;
import io.kodama.platform.blob.UploadParts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores files in a folder, sharded into 256 subfolders by the low bits of their ids. A file is
 * written under {@code drafts}, synced and then renamed, so a file at its final path is always
 * complete.
 */
public final class FolderVault implements FileVault {

  private static final Logger LOG = LoggerFactory.getLogger(FolderVault.class);
  private static final String DRAFTS = "drafts";
  private static final int FOLDERS = 256;

  private final Path folder;
  private final SyncTurns turns = new SyncTurns();
  private final Drafts drafts;

  /**
   * @param folder created if it does not exist
   * @throws IOException if the folder cannot be used
   */
  public FolderVault(Path folder) throws IOException {
    this.folder = folder.toAbsolutePath().normalize();
    this.drafts = new Drafts(this.folder.resolve(DRAFTS), turns);
  }

  @Override
  public Path newDraft() throws IOException {
    return drafts.add();
  }

  /**
   * Returns the store for resumable upload parts, in the same folder.
   *
   * @throws IOException if the folder cannot be used
   */
  public UploadParts parts() throws IOException {
    return new FolderParts(folder, turns);
  }

  @Override
  public OutputStream write(Path draft) throws IOException {
    return drafts.write(draft);
  }

  @Override
  public void keep(FileId id, Path draft) throws IOException {
    turns.sync(draft, StandardOpenOption.WRITE);
    Path place = place(id);
    Path home = home(id);
    if (!Files.isDirectory(home)) {
      make(home);
    }
    Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
    turns.sync(home, StandardOpenOption.READ);
  }

  @Override
  public void keepPreview(FileId id, int width, Path draft) throws IOException {
    Path place = preview(id, width);
    Files.createDirectories(home(id));
    Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
  }

  private void make(Path home) throws IOException {
    try {
      Files.createDirectory(home);
    } catch (FileAlreadyExistsException e) {
      LOG.debug("another file made {} first", home);
    }
    turns.sync(folder, StandardOpenOption.READ);
  }

  @Override
  public Optional<Source> find(FileId id) throws IOException {
    return source(place(id));
  }

  @Override
  public Optional<Source> findPreview(FileId id, int width) throws IOException {
    return source(preview(id, width));
  }

  private static Optional<Source> source(Path file) throws IOException {
    try {
      return Optional.of(new Source.Local(file, Files.size(file)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public void remove(FileId id) throws IOException {
    Path home = home(id);
    if (Files.isDirectory(home)) {
      try (DirectoryStream<Path> previews = Files.newDirectoryStream(home, id + "-*")) {
        for (Path preview : previews) {
          Files.deleteIfExists(preview);
        }
      }
    }
    Files.deleteIfExists(place(id));
  }

  @Override
  public long freeBytes() {
    return drafts.freeBytes();
  }

  /** Returns whether the store contains no files. */
  public boolean isEmpty() throws IOException {
    try (DirectoryStream<Path> homes = Files.newDirectoryStream(folder, "[0-9a-f][0-9a-f]")) {
      for (Path home : homes) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(home)) {
          if (files.iterator().hasNext()) {
            return false;
          }
        }
      }
      return true;
    }
  }

  private Path home(FileId id) {
    return folder.resolve("%02x".formatted(id.value() % FOLDERS));
  }

  private Path place(FileId id) {
    return home(id).resolve(id.toString());
  }

  private Path preview(FileId id, int width) {
    return home(id).resolve(id + "-" + width);
  }
}
