package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of an embedded PostgreSQL. Creates it, locks it for one server, and repairs what
 * copying tends to lose: permissions and owners. Not thread-safe.
 */
public final class PostgresDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(PostgresDirectory.class);

  /** PostgreSQL does not start if its data directory is group-writable or accessible to others. */
  private static final Set<PosixFilePermission> FORBIDDEN_PERMISSIONS =
      PosixFilePermissions.fromString("----w-rwx");

  static final Set<PosixFilePermission> DIRECTORY_PERMISSIONS =
      PosixFilePermissions.fromString("rwx------");
  static final Set<PosixFilePermission> FILE_PERMISSIONS =
      PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> EXECUTABLE_PERMISSIONS =
      PosixFilePermissions.fromString("rwxr-xr-x");

  private final Path path;
  private final FileOwner owner;
  private final Optional<List<String>> asOwner;

  /**
   * Creates an instance.
   *
   * @param asOwner the command prefix with which root runs programs as the owner; empty if none is
   *     needed
   */
  private PostgresDirectory(Path path, FileOwner owner, Optional<List<String>> asOwner) {
    this.path = path;
    this.owner = owner;
    this.asOwner = asOwner;
  }

  /** Opens the directory, creating it if necessary. */
  public static PostgresDirectory open(Path dataFolder) throws IOException {
    Path folder = Files.createDirectories(dataFolder.toAbsolutePath().normalize());
    Path data = folder.resolve("postgres").resolve("data");
    Path owned = Files.exists(data) ? data : folder.toRealPath();
    FileOwner owner = FileOwner.of(owned);
    Optional<List<String>> asOwner = PrivilegeDrop.prefixForOwner(owner, owned);
    Path postgres = Files.createDirectories(folder.resolve("postgres")).toRealPath();
    if (asOwner.isPresent()) {
      owner.chown(postgres);
    }
    return new PostgresDirectory(postgres, owner, asOwner);
  }

  Path path() {
    return path;
  }

  Path data() {
    return path.resolve("data");
  }

  /** Returns the marker file without which releases up to 0.3.0 delete {@link #data}. */
  Path initializedMarker() {
    return path.resolve("initialised");
  }

  Path passwordFile() {
    return path.resolve("password");
  }

  /** Returns the prefix for PostgreSQL commands. See {@link PrivilegeDrop}. */
  public List<String> commandPrefix() {
    return asOwner.orElseGet(PrivilegeDrop::prefix);
  }

  /**
   * Locks the directory until the channel is closed or this process exits.
   *
   * @throws DataDirectoryInUseException if it is already locked
   */
  FileChannel lock() throws IOException {
    Path file = path.resolve("lock");
    if (Files.notExists(file) && OrphanedPostgres.isRunningIn(data())) {
      // A server holds the lock on a deleted file. Its database must not be stopped as an orphan.
      throw new DataDirectoryInUseException(path.resolve("..").normalize());
    }
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      LOG.debug("The data directory is already locked by this process", e);
    }
    channel.close();
    throw new DataDirectoryInUseException(path.resolve("..").normalize());
  }

  /** Returns the password, or an empty string if it is lost. */
  String password() throws IOException {
    return DatabaseFiles.read(passwordFile());
  }

  /**
   * Repairs ownership and permissions for the user that runs PostgreSQL.
   *
   * @param bin the directory of the PostgreSQL binaries
   * @throws UnusableDataDirectoryException if the file system does not allow executing programs
   */
  void repair(Path bin) throws IOException {
    restoreOwnership();
    if (Files.exists(passwordFile())
        && !FILE_PERMISSIONS.containsAll(Files.getPosixFilePermissions(passwordFile()))) {
      Files.setPosixFilePermissions(passwordFile(), FILE_PERMISSIONS);
    }
    for (String program : List.of("initdb", "postgres")) {
      makeExecutable(bin.resolve(program));
    }
  }

  /**
   * Transfers the files that root created to the directory's owner. Must not be called while
   * PostgreSQL is running.
   */
  void restoreOwnership() throws IOException {
    if (asOwner.isPresent()) {
      owner.chownRecursively(path);
    }
  }

  /** Transfers only the files next to the data directory to its owner. Safe at any time. */
  void restoreLogOwnership() throws IOException {
    if (asOwner.isPresent()) {
      try (Stream<Path> files = Files.list(path)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          owner.chown(file);
        }
      }
    }
  }

  void repairDataPermissions() throws IOException {
    Set<PosixFilePermission> current = Files.getPosixFilePermissions(data());
    if (current.stream().anyMatch(FORBIDDEN_PERMISSIONS::contains)
        || !current.containsAll(DIRECTORY_PERMISSIONS)) {
      LOG.info(
          "Reset the permissions of {} to owner-only access; copying a directory can change them",
          data());
      Files.setPosixFilePermissions(data(), DIRECTORY_PERMISSIONS);
    }
  }

  private static void makeExecutable(Path program) throws IOException {
    if (Files.isExecutable(program)) {
      return;
    }
    Files.setPosixFilePermissions(program, EXECUTABLE_PERMISSIONS);
    if (!Files.isExecutable(program)) {
      throw new UnusableDataDirectoryException(
          "Cannot run the PostgreSQL binaries in %s. If the file system is mounted with noexec, remount it without that option, or choose another data directory with --data."
              .formatted(program.getParent()));
    }
  }
}
