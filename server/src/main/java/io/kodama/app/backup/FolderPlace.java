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
record FolderPlace(Path folder) implements BackupPlace {

  @Override
  public Optional<String> problem() {
    return WritableDirectory.problem(folder).map(problem -> "backup.dir: " + problem);
  }

  @Override
  public Path draft(String name) throws IOException {
    if (!Files.exists(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    return folder.resolve("." + name);
  }

  @Override
  public void keep(Path draft, String name) throws IOException {
    Files.move(draft, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public List<Kept> all() throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    List<Kept> all = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.add(
            new Kept(file.getFileName().toString(), Files.getLastModifiedTime(file).toInstant()));
      }
    }
    return all;
  }

  @Override
  public void remove(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  @Override
  public void close() {}
}
