package io.kodama.platform.db.embedded;

import io.kodama.platform.db.MigrationScripts;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.flywaydb.core.api.MigrationVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades the data directory when a release ships a new major version of PostgreSQL, which cannot
 * read the old files. Both versions run side by side during the upgrade, each on its own directory.
 * The old directory is only read and is then kept, for example as {@code old-17}. After an
 * interruption, the next start repeats or completes the upgrade.
 */
final class PostgresMajorUpgrade {

  private static final Logger LOG = LoggerFactory.getLogger(PostgresMajorUpgrade.class);
  private static final Sql HAS_SCHEMA = Sql.of("has_schema");
  private static final Sql GET_SCHEMA_VERSION = Sql.of("get_schema_version");

  /** Measured with small messages and all their indexes. A slow disk takes longer. */
  private static final long BYTES_PER_SECOND = 15_000_000;

  private static final Duration PROGRESS_LOG_INTERVAL = Duration.ofSeconds(10);

  /** The new data and its indexes may need as much disk space as the old data, which is kept. */
  private static final double DISK_SPACE_FACTOR = 1.1;

  private static final String COMPLETION_MARKER = "next/whole";

  private final PostgresDirectory folder;
  private final Path bin;
  private final List<String> commandPrefix;
  private final Path staging;

  PostgresMajorUpgrade(PostgresDirectory folder, Path bin, List<String> commandPrefix) {
    this.folder = folder;
    this.bin = bin;
    this.commandPrefix = commandPrefix;
    this.staging = folder.path().resolve("next");
  }

  /** Returns whether an interrupted upgrade left a complete new database in the directory. */
  static boolean hasCompleteCopy(Path postgres) {
    return Files.exists(postgres.resolve(COMPLETION_MARKER))
        && Files.exists(postgres.resolve("next/data"));
  }

  /**
   * Upgrades the data if necessary. The directory must not be in use.
   *
   * @param old the major version of the existing data
   */
  void run(String old) throws IOException {
    OrphanedPostgres.terminate(staging.resolve("data"));
    FileTree.delete(staging); // even a complete copy is stale if the original was used since
    String bundled = PostgresBinaries.majorVersion(bin);
    if (bundled.isEmpty()) {
      throw new UnusableDataDirectoryException(
          "Cannot run the PostgreSQL binaries. Delete %s, and the next start installs them again."
              .formatted(bin.getParent()));
    }
    if (!old.equals(bundled)) {
      if (Integer.parseInt(old) > Integer.parseInt(bundled)) {
        throw new UnusableDataDirectoryException(
            "The data in %s is from PostgreSQL %s, but this release includes PostgreSQL %s. Start the newer Kodama release that wrote the data."
                .formatted(folder.path(), old, bundled));
      }
      upgrade(old, bundled);
    }
  }

  /**
   * Returns an unused directory for the old data. One may exist already if the operator downgraded
   * and is upgrading again.
   */
  private Path oldDataDirectory(String version) {
    Path old = folder.path().resolve("old-" + version);
    for (int suffix = 2; Files.exists(old.resolve("data")); suffix++) {
      old = folder.path().resolve("old-%s-%d".formatted(version, suffix));
    }
    return old;
  }

  private void upgrade(String old, String bundled) throws IOException {
    Path oldBin =
        PostgresBinaries.find(folder.path(), old)
            .orElseThrow(
                () ->
                    new UnusableDataDirectoryException(
                        "The data in %s is from PostgreSQL %s, whose binaries are missing from that directory. Start the Kodama release that wrote the data once, or restore a backup."
                            .formatted(folder.path(), old)));
    requireDiskSpace();
    new DatabasePassword(folder).resetIfLost(oldBin, commandPrefix);
    Files.createDirectories(staging);
    folder.restoreOwnership();
    Initdb.run(bin, commandPrefix, staging.resolve("data"), folder.passwordFile());
    PostgresProcess from = start(folder.path(), oldBin);
    try {
      DatabasePassword.verify(address(folder.path()), folder.passwordFile());
      PostgresProcess to = start(staging, bin);
      try {
        copy(address(folder.path()), address(staging), old, bundled);
      } catch (SQLException e) {
        throw new IOException(
            "the upgrade from PostgreSQL %s to %s failed, and the data is unchanged: %s"
                .formatted(old, bundled, e.getMessage()),
            e);
      } finally {
        to.stop();
      }
    } finally {
      from.stop();
    }
    Files.createFile(folder.path().resolve(COMPLETION_MARKER));
    Path kept = Files.createDirectories(oldDataDirectory(old));
    Files.move(folder.data(), kept.resolve("data"));
    LOG.info(
        "The PostgreSQL upgrade is complete. The old data remains in {}; delete it after you"
            + " have checked the server",
        kept);
    switchToNewData();
  }

  private PostgresProcess start(Path directory, Path binaries) throws IOException {
    return PostgresProcess.start(directory, binaries, commandPrefix, EmbeddedPostgres.freePort());
  }

  private RunningPostgres address(Path directory) throws IOException {
    List<String> lines =
        OrphanedPostgres.readLines(directory.resolve("data").resolve("postmaster.pid"));
    return RunningPostgres.onPort(Integer.parseInt(PostgresProcess.port(lines)), folder.password());
  }

  private void requireDiskSpace() throws IOException {
    long needed = (long) (FileTree.size(folder.data()) * DISK_SPACE_FACTOR);
    long free = Files.getFileStore(folder.path()).getUsableSpace();
    if (free < needed) {
      throw new UnusableDataDirectoryException(
          "The PostgreSQL upgrade needs %,d MB of free space in %s, but only %,d MB are free. Free up disk space and start the server again."
              .formatted(needed / 1_000_000, folder.path(), free / 1_000_000));
    }
  }

  private static void copy(RunningPostgres from, RunningPostgres to, String old, String bundled)
      throws SQLException {
    try (Connection source = connect(from);
        Connection target = connect(to)) {
      Optional<String> schema = schemaOf(source);
      if (schema.isEmpty()) {
        return; // the first start was interrupted
      }
      // Recreate the source's schema version, so that the new release's migrations run afterwards
      // and can be repeated.
      MigrationScripts.flyway(to.jdbcUrl(), to.user(), to.password())
          .target(MigrationVersion.fromVersion(schema.get()))
          .load()
          .migrate();
      long size = DatabaseCopier.size(source);
      LOG.info(
          "Upgrading the data from PostgreSQL {} to {}: {} MB, about {}",
          old,
          bundled,
          size / 1_000_000,
          formatDuration(size / BYTES_PER_SECOND));
      DatabaseCopier.run(source, target, new ProgressLogger(size));
    }
  }

  private static Optional<String> schemaOf(Connection database) throws SQLException {
    if (HAS_SCHEMA.on(database).one(row -> row.getBoolean(1)).equals(Optional.of(false))) {
      return Optional.empty();
    }
    return GET_SCHEMA_VERSION.on(database).one(row -> row.getString(1));
  }

  private static Connection connect(RunningPostgres server) throws SQLException {
    return DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
  }

  private static String formatDuration(long seconds) {
    return seconds < 60 ? "a minute" : (seconds / 60 + 1) + " minutes";
  }

  /** Logs the progress periodically. */
  private static final class ProgressLogger implements LongConsumer {

    private final long size;
    private long lastLogNanos = System.nanoTime();

    ProgressLogger(long size) {
      this.size = size;
    }

    @Override
    public void accept(long copied) {
      long now = System.nanoTime();
      if (now - lastLogNanos > PROGRESS_LOG_INTERVAL.toNanos()) {
        lastLogNanos = now;
        LOG.info("{} of {} MB", copied / 1_000_000, size / 1_000_000);
      }
    }
  }

  /** Moves the complete copy into place, after the old data has been moved away. */
  void switchToNewData() throws IOException {
    Files.move(staging.resolve("data"), folder.data(), StandardCopyOption.ATOMIC_MOVE);
    FileTree.delete(staging);
    folder.restoreOwnership();
  }
}
