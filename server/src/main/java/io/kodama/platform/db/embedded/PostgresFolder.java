package io.kodama.platform.db.embedded;

import io.kodama.platform.runtime.FileOwner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of an embedded PostgreSQL. Creates it, locks it for one server, and repairs what
 * copying tends to lose: permissions, owners and empty directories. Not thread-safe.
 */
public final class PostgresFolder {

  private static final Logger LOG = LoggerFactory.getLogger(PostgresFolder.class);

  /** PostgreSQL does not start if its data directory is group-writable or accessible to others. */
  private static final Set<PosixFilePermission> REFUSED =
      PosixFilePermissions.fromString("----w-rwx");

  private static final Set<PosixFilePermission> OWNER_FOLDER =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> OWNER_FILE =
      PosixFilePermissions.fromString("rw-------");
  private static final Set<PosixFilePermission> PROGRAM =
      PosixFilePermissions.fromString("rwxr-xr-x");

  /** Required directories that may be empty. Archives and object stores drop such directories. */
  private static final List<String> OFTEN_EMPTY =
      List.of(
          "pg_commit_ts",
          "pg_dynshmem",
          "pg_logical/mappings",
          "pg_logical/snapshots",
          "pg_notify",
          "pg_replslot",
          "pg_serial",
          "pg_snapshots",
          "pg_stat",
          "pg_stat_tmp",
          "pg_tblspc",
          "pg_twophase",
          "pg_wal/archive_status",
          "pg_wal/summaries");

  private final Path path;
  private final FileOwner owner;
  private final Optional<List<String>> asOwner;

  /**
   * Creates an instance.
   *
   * @param asOwner the command prefix with which root runs programs as the owner; empty if none is
   *     needed
   */
  private PostgresFolder(Path path, FileOwner owner, Optional<List<String>> asOwner) {
    this.path = path;
    this.owner = owner;
    this.asOwner = asOwner;
  }

  /** Opens the directory, creating it if necessary. */
  public static PostgresFolder in(Path dataFolder) throws IOException {
    Path folder = Files.createDirectories(dataFolder.toAbsolutePath().normalize());
    Path data = folder.resolve("postgres").resolve("data");
    Path owned = Files.exists(data) ? data : folder.toRealPath();
    FileOwner owner = FileOwner.of(owned);
    Optional<List<String>> asOwner = Unprivileged.as(owner, owned);
    Path postgres = Files.createDirectories(folder.resolve("postgres")).toRealPath();
    if (asOwner.isPresent()) {
      owner.take(postgres);
    }
    return new PostgresFolder(postgres, owner, asOwner);
  }

  Path path() {
    return path;
  }

  Path data() {
    return path.resolve("data");
  }

  /** Returns the marker file that exists once {@link #data} is complete. */
  Path initialised() {
    return path.resolve("initialised");
  }

  Path passwordFile() {
    return path.resolve("password");
  }

  /** Returns the prefix for PostgreSQL commands. See {@link Unprivileged}. */
  public List<String> unprivileged() {
    return asOwner.orElseGet(Unprivileged::prefix);
  }

  /**
   * Locks the directory until the channel is closed or this process exits.
   *
   * @throws DataFolderInUseException if it is already locked
   */
  FileChannel lock() throws IOException {
    FileChannel channel =
        FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      LOG.debug("locked within this process", e);
    }
    channel.close();
    throw new DataFolderInUseException(path.resolve("..").normalize());
  }

  /**
   * Returns the password, generating it on first use. It is written atomically, because a partial
   * password would make the database inaccessible.
   */
  String password() throws IOException {
    Path file = passwordFile();
    if (!Files.exists(file)) {
      byte[] random = new byte[24];
      new SecureRandom().nextBytes(random);
      Path half = path.resolve("password-new");
      Files.deleteIfExists(half);
      Files.createFile(half, PosixFilePermissions.asFileAttribute(OWNER_FILE));
      Files.writeString(half, Base64.getUrlEncoder().withoutPadding().encodeToString(random));
      Files.move(half, file, StandardCopyOption.ATOMIC_MOVE);
    }
    return Files.readString(file).strip();
  }

  /**
   * Repairs ownership and permissions for the user that runs PostgreSQL.
   *
   * @param bin the directory of the PostgreSQL binaries
   * @throws UnusableFolderException if the file system does not allow executing programs
   */
  void mend(Path bin) throws IOException {
    giveToOwner();
    Set<PosixFilePermission> ofPassword = Files.getPosixFilePermissions(passwordFile());
    if (!OWNER_FILE.containsAll(ofPassword)) {
      Files.setPosixFilePermissions(passwordFile(), OWNER_FILE);
    }
    for (String program : List.of("initdb", "postgres")) {
      mendProgram(bin.resolve(program));
    }
    if (Files.exists(initialised())) {
      mendData();
    }
  }

  /**
   * Transfers the files that root created to the directory's owner. Must not be called while
   * PostgreSQL is running.
   */
  void giveToOwner() throws IOException {
    if (asOwner.isPresent()) {
      owner.takeAll(path);
    }
  }

  /** Transfers only the files next to the data directory to its owner. Safe at any time. */
  void giveLogsToOwner() throws IOException {
    if (asOwner.isPresent()) {
      try (Stream<Path> files = Files.list(path)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          owner.take(file);
        }
      }
    }
  }

  private void mendData() throws IOException {
    Set<PosixFilePermission> present = Files.getPosixFilePermissions(data());
    if (present.stream().anyMatch(REFUSED::contains) || !present.containsAll(OWNER_FOLDER)) {
      LOG.info("{} had lost its mode, as copies do; it is the owner's alone again", data());
      Files.setPosixFilePermissions(data(), OWNER_FOLDER);
    }
    for (String name : OFTEN_EMPTY) {
      Path folder = data().resolve(name);
      if (!Files.exists(folder)) {
        Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_FOLDER));
      }
    }
    giveToOwner();
  }

  private static void mendProgram(Path program) throws IOException {
    if (Files.isExecutable(program)) {
      return;
    }
    Files.setPosixFilePermissions(program, PROGRAM);
    if (!Files.isExecutable(program)) {
      throw new UnusableFolderException(
          "programs cannot be run from %s, where the database's are (mounted with noexec?); mount it without, or choose another data folder with --data"
              .formatted(program.getParent()));
    }
  }
}
