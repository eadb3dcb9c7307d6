package io.kodama.app.backup;

import io.kodama.platform.runtime.WritableDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores backups in a folder, ideally on another disk. Other files in the folder are left
 * untouched.
 */
record FolderBackupStorage(Path folder) implements BackupStorage {

  @Override
  public Optional<String> problem() {
    return WritableDirectory.findProblem(folder).map(problem -> "backup.dir: " + problem);
  }

  @Override
  public Path temporaryPath(String name) throws IOException {
    if (!Files.exists(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    return folder.resolve("." + name);
  }

  @Override
  public void store(Path tempFile, String name) throws IOException {
    Files.move(tempFile, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public List<StoredBackup> list() throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    List<StoredBackup> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.add(
            new StoredBackup(
                file.getFileName().toString(), Files.getLastModifiedTime(file).toInstant()));
      }
    }
    return all;
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public void close() {}
}
