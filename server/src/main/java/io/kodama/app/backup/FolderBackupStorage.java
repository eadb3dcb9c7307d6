package io.kodama.app.backup;

import io.kodama.platform.runtime.WritableDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores backups in a folder, ideally on another disk. Other files in the folder are left
 * untouched.
 */
class FolderBackupStorage implements BackupStorage {

  private static final Logger LOG = LoggerFactory.getLogger(FolderBackupStorage.class);

  private final Path folder;

  FolderBackupStorage(Path folder) {
    this.folder = folder.toAbsolutePath();
  }

  @Override
  public Optional<String> problem() {
    return WritableDirectory.findProblem(folder).map(problem -> "backup.dir: " + problem);
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  public Path stagingDirectory() throws IOException {
    return createDirectory(folder);
  }

  private static Path createDirectory(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      Path parent = createDirectory(directory.resolveSibling(""));
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      syncDirectory(parent);
    }
    return directory;
  }

  private static void syncDirectory(Path directory) {
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    } catch (IOException e) {
      LOG.debug("Failed to sync {}; some network file systems cannot", directory, e);
    }
  }

  @Override
  public void store(Path tempFile, String name) throws IOException {
    try (FileChannel channel = FileChannel.open(tempFile, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Path target = folder.resolve(name);
    Path directory = createDirectory(target.resolveSibling(""));
    Files.move(tempFile, target, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(directory);
  }

  @Override
  public List<StoredObject> list(String directory) throws IOException {
    List<StoredObject> all = new ArrayList<>();
    if (Files.notExists(folder.resolve(directory))) {
      return all;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve(directory))) {
      for (Path file : files) {
        try {
          BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
          if (attributes.isRegularFile()) {
            all.add(
                new StoredObject(
                    directory + file.getFileName(),
                    attributes.size(),
                    attributes.lastModifiedTime().toInstant()));
          }
        } catch (NoSuchFileException | AccessDeniedException _) {
          LOG.debug("Skipping {}, which was deleted or is an unusable link", file);
        }
      }
    }
    return all;
  }

  @Override
  public InputStream open(StoredObject object) throws IOException {
    return Files.newInputStream(folder.resolve(object.name()));
  }

  @Override
  public void delete(String name) throws IOException {
    if (Files.deleteIfExists(folder.resolve(name)) && BackupNames.isArchive(name)) {
      syncDirectory(folder); // must not reappear after its uploads are deleted
    }
  }

  @Override
  public void close() {}

  @Override
  public String toString() {
    return folder.toString();
  }
}
