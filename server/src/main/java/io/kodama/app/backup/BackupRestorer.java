package io.kodama.app.backup;

import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.FileOwner;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.runtime.SystemdService;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a {@link BackupWriter} into a folder that no server has used. Everything is first
 * extracted next to its destination, and the database is moved into place last, so an interrupted
 * restore never looks complete to a server.
 */
public final class BackupRestorer {

  private static final int BUFFER_BYTES = 256 * 1024;
  private static final String STAGING_SUFFIX = ".unfinished";
  private static final String DATABASE = "postgres";

  private final Path database;
  private final @Nullable Path keys;
  private final @Nullable Path files;

  private BackupRestorer(Path data, @Nullable Path keys, @Nullable Path files) {
    this.database = data.resolve(DATABASE);
    this.keys = keys == null ? null : keys.toAbsolutePath().normalize();
    this.files = files == null ? null : files.toAbsolutePath().normalize();
  }

  /**
   * Extracts a backup to the configured locations. The database recovers to the time of the backup
   * when the installation is next opened.
   */
  public static void restore(Config config, Path file) throws StartupException {
    if (config.composition() != Composition.EMBEDDED) {
      throw new StartupException(
          "This command restores only an embedded server. For a cluster, see"
              + " docs/admin/backup.md.");
    }
    Path data = config.dataDir().toAbsolutePath().normalize();
    if (Files.exists(data.resolve(DATABASE))) {
      throw new StartupException(
          "%s already contains a server's data. Stop the server%s and move that directory away, or restore to another one with --data."
              .formatted(
                  data,
                  SystemdService.ofPackage()
                      .map(service -> " (sudo systemctl stop " + service + ")")
                      .orElse("")));
    }
    new BackupRestorer(data, config.auth().keyFile(), config.filesDir().orElse(null)).run(file);
  }

  /** Extracts only the database, for verification. The whole archive is still read. */
  static void restoreDatabase(Path data, Path file) throws StartupException {
    new BackupRestorer(data, null, null).run(file);
  }

  private void run(Path file) throws StartupException {
    try {
      try {
        FileOwner owner = FileOwner.of(nearestExisting(database));
        deleteStaging(); // leftovers of an interrupted restore
        extract(file);
        if (FileOwner.of(stagingPath(database)).isRoot()) {
          changeOwner(owner);
        }
        moveIntoPlace();
      } finally {
        deleteStaging();
      }
    } catch (IOException e) {
      throw new StartupException(
          "Failed to restore %s (%s).".formatted(file, StartupException.rootMessage(e)), e);
    }
  }

  /** Returns the folder or its nearest existing ancestor. */
  private static Path nearestExisting(Path folder) {
    Path existing = folder;
    while (!Files.exists(existing)) {
      existing = existing.resolve("..").normalize();
    }
    return existing;
  }

  /** Changes ownership, because root may restore data for a server that runs as another user. */
  private void changeOwner(FileOwner owner) throws IOException {
    owner.chownRecursively(stagingPath(database));
    owner.chown(database.resolveSibling(""));
    if (keys != null && Files.exists(stagingPath(keys))) {
      owner.chown(stagingPath(keys));
    }
    if (files != null && Files.exists(files)) {
      owner.chownRecursively(files);
    }
  }

  private static Path stagingPath(Path target) {
    return target.resolveSibling(target.getFileName() + STAGING_SUFFIX);
  }

  /** Stages inside the folder, which may be a separate file system. */
  private static Path stagingPathIn(Path folder) {
    return folder.resolve(STAGING_SUFFIX);
  }

  private void deleteStaging() throws IOException {
    FileTree.delete(stagingPath(database));
    if (keys != null) {
      Files.deleteIfExists(stagingPath(keys));
    }
    if (files != null) {
      FileTree.delete(stagingPathIn(files));
    }
  }

  private void extract(Path file) throws IOException {
    boolean hasDatabase = false;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        TarArchiveInputStream tar =
            new TarArchiveInputStream(new GZIPInputStream(in, BUFFER_BYTES))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        String name = entry.getName();
        if (name.startsWith(BackupWriter.DATABASE)) {
          extractEntry(
              tar, entry, stagingPath(database), name.substring(BackupWriter.DATABASE.length()));
          hasDatabase |= name.equals(BackupWriter.DATABASE + "initialised");
        } else if (name.equals(BackupWriter.KEYS) && keys != null) {
          Path target = stagingPath(keys);
          extractEntry(tar, entry, target.resolveSibling(""), String.valueOf(target.getFileName()));
        } else if (name.startsWith(BackupWriter.FILES) && files != null) {
          extractEntry(
              tar, entry, stagingPathIn(files), name.substring(BackupWriter.FILES.length()));
        }
      }
    }
    if (!hasDatabase) {
      throw new IOException("the archive contains no database");
    }
  }

  private void moveIntoPlace() throws IOException {
    if (keys != null && Files.exists(stagingPath(keys))) {
      if (Files.exists(keys) && Files.mismatch(keys, stagingPath(keys)) >= 0) {
        throw new IOException(
            "%s contains the signing keys of another server; move it away, or set auth.key-file to another path"
                .formatted(keys));
      }
      Files.move(stagingPath(keys), keys, StandardCopyOption.ATOMIC_MOVE);
    }
    if (files != null && Files.exists(stagingPathIn(files))) {
      moveFiles(stagingPathIn(files), files);
    }
    Files.move(stagingPath(database), database);
  }

  private static void moveFiles(Path from, Path to) throws IOException {
    List<Path> all;
    try (var walk = Files.walk(from)) {
      all = walk.filter(Files::isRegularFile).toList();
    }
    for (Path file : all) {
      Path target = to.resolve(from.relativize(file));
      Files.createDirectories(target.getParent());
      Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void extractEntry(
      TarArchiveInputStream tar, TarArchiveEntry entry, Path folder, String name)
      throws IOException {
    Path root = folder.toAbsolutePath().normalize();
    Path path = root.resolve(name).normalize();
    if (!path.startsWith(root)) {
      throw new IOException(
          "the archive contains a path outside the target directory: " + entry.getName());
    }
    if (entry.isDirectory()) {
      Files.createDirectories(path);
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
      return;
    }
    Files.createDirectories(path.getParent());
    Files.copy(tar, path);
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
  }
}
