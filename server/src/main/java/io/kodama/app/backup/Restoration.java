package io.kodama.app.backup;

import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.FileOwner;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartFailure;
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
 * Restores a {@link Backup} into a folder that no server has used. Everything is first extracted
 * next to its destination, and the database is moved into place last, so an interrupted restore
 * never looks complete to a server.
 */
public final class Restoration {

  private static final int BUFFER_BYTES = 256 * 1024;
  private static final String UNFINISHED = ".unfinished";
  private static final String DATABASE = "postgres";

  private final Path database;
  private final @Nullable Path keys;
  private final @Nullable Path files;

  private Restoration(Path data, @Nullable Path keys, @Nullable Path files) {
    this.database = data.resolve(DATABASE);
    this.keys = keys == null ? null : keys.toAbsolutePath().normalize();
    this.files = files == null ? null : files.toAbsolutePath().normalize();
  }

  /**
   * Extracts a backup to the configured locations. The database recovers to the time of the backup
   * when the installation is next opened.
   */
  public static void unpack(Config config, Path file) throws StartFailure {
    if (config.composition() != Composition.EMBEDDED) {
      throw new StartFailure("only one process with everything inside is brought back by this");
    }
    Path data = config.dataDir().toAbsolutePath().normalize();
    if (Files.exists(data.resolve(DATABASE))) {
      throw new StartFailure(
          "%s already contains a server's data. Stop the server%s and move that directory away, or restore to another one with --data."
              .formatted(
                  data,
                  SystemdService.ofPackage()
                      .map(service -> " (sudo systemctl stop " + service + ")")
                      .orElse("")));
    }
    new Restoration(data, config.auth().keyFile(), config.filesDir().orElse(null)).run(file);
  }

  /** Extracts only the database, for verification. The whole archive is still read. */
  static void unpackDatabase(Path data, Path file) throws StartFailure {
    new Restoration(data, null, null).run(file);
  }

  private void run(Path file) throws StartFailure {
    try {
      try {
        FileOwner owner = FileOwner.of(nearest(database));
        clear(); // leftovers of an interrupted restore
        read(file);
        if (FileOwner.of(unfinished(database)).isRoot()) {
          give(owner);
        }
        moveIn();
      } finally {
        clear();
      }
    } catch (IOException e) {
      throw new StartFailure(
          "%s could not be brought back (%s)".formatted(file, StartFailure.root(e)), e);
    }
  }

  /** Returns the folder or its nearest existing ancestor. */
  private static Path nearest(Path folder) {
    Path there = folder;
    while (!Files.exists(there)) {
      there = there.resolve("..").normalize();
    }
    return there;
  }

  /** Changes ownership, because root may restore data for a server that runs as another user. */
  private void give(FileOwner owner) throws IOException {
    owner.takeAll(unfinished(database));
    owner.take(database.resolveSibling(""));
    if (keys != null && Files.exists(unfinished(keys))) {
      owner.take(unfinished(keys));
    }
    if (files != null && Files.exists(files)) {
      owner.takeAll(files);
    }
  }

  private static Path unfinished(Path place) {
    return place.resolveSibling(place.getFileName() + UNFINISHED);
  }

  /** Stages inside the folder, which may be a separate file system. */
  private static Path unfinishedIn(Path folder) {
    return folder.resolve(UNFINISHED);
  }

  private void clear() throws IOException {
    FileTree.delete(unfinished(database));
    if (keys != null) {
      Files.deleteIfExists(unfinished(keys));
    }
    if (files != null) {
      FileTree.delete(unfinishedIn(files));
    }
  }

  private void read(Path file) throws IOException {
    boolean whole = false;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        TarArchiveInputStream tar =
            new TarArchiveInputStream(new GZIPInputStream(in, BUFFER_BYTES))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        String name = entry.getName();
        if (name.startsWith(Backup.DATABASE)) {
          write(tar, entry, unfinished(database), name.substring(Backup.DATABASE.length()));
          whole |= name.equals(Backup.DATABASE + "initialised");
        } else if (name.equals(Backup.KEYS) && keys != null) {
          Path place = unfinished(keys);
          write(tar, entry, place.resolveSibling(""), String.valueOf(place.getFileName()));
        } else if (name.startsWith(Backup.FILES) && files != null) {
          write(tar, entry, unfinishedIn(files), name.substring(Backup.FILES.length()));
        }
      }
    }
    if (!whole) {
      throw new IOException("it has no database in it");
    }
  }

  private void moveIn() throws IOException {
    if (keys != null && Files.exists(unfinished(keys))) {
      if (Files.exists(keys) && Files.mismatch(keys, unfinished(keys)) >= 0) {
        throw new IOException(
            "%s has the signing keys of another server: move it away, or name another with auth.key-file"
                .formatted(keys));
      }
      Files.move(unfinished(keys), keys, StandardCopyOption.ATOMIC_MOVE);
    }
    if (files != null && Files.exists(unfinishedIn(files))) {
      moveFiles(unfinishedIn(files), files);
    }
    Files.move(unfinished(database), database);
  }

  private static void moveFiles(Path from, Path to) throws IOException {
    List<Path> all;
    try (var walk = Files.walk(from)) {
      all = walk.filter(Files::isRegularFile).toList();
    }
    for (Path file : all) {
      Path place = to.resolve(from.relativize(file));
      Files.createDirectories(place.getParent());
      Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void write(
      TarArchiveInputStream tar, TarArchiveEntry entry, Path folder, String name)
      throws IOException {
    Path home = folder.toAbsolutePath().normalize();
    Path path = home.resolve(name).normalize();
    if (!path.startsWith(home)) {
      throw new IOException("it names a file outside its folder: " + entry.getName());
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
