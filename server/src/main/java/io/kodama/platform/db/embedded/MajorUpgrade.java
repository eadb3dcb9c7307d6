package io.kodama.platform.db.embedded;

import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades the data directory when a release ships a new major version of PostgreSQL, which cannot
 * read the old files. Both versions run side by side during the upgrade, each on its own directory.
 * The old directory is only read and is then kept, for example as {@code old-17}. After an
 * interruption, the next start resumes from the last completed step.
 */
final class MajorUpgrade {

  private static final Logger LOG = LoggerFactory.getLogger(MajorUpgrade.class);
  private static final Sql HAS_SCHEMA = Sql.of("copy", "has_schema");
  private static final Sql SCHEMA_VERSION = Sql.of("copy", "schema_version");

  /** Measured with small messages and all their indexes. A slow disk takes longer. */
  private static final long BYTES_A_SECOND = 15_000_000;

  private static final Duration BETWEEN_WORDS = Duration.ofSeconds(10);

  /** The new data and its indexes may need as much disk space as the old data, which is kept. */
  private static final double ROOM = 1.1;

  private final PostgresFolder folder;
  private final Path bin;
  private final List<String> unprivileged;
  private final Path next;

  MajorUpgrade(PostgresFolder folder, Path bin, List<String> unprivileged) {
    this.folder = folder;
    this.bin = bin;
    this.unprivileged = unprivileged;
    this.next = folder.path().resolve("next");
  }

  /** Upgrades the data if necessary. The directory must not be in use. */
  void run() throws IOException {
    Orphan.end(next.resolve("data"));
    if (Files.exists(whole())) {
      takeOver();
    }
    FileTree.delete(next);
    Optional<String> version = versionOf(folder.data());
    if (version.isEmpty() || !Files.exists(folder.initialised())) {
      return;
    }
    String old = version.get();
    String ours = PostgresBinaries.major(bin);
    if (!old.equals(ours)) {
      if (Integer.parseInt(old) > Integer.parseInt(ours)) {
        throw new UnusableFolderException(
            "the data in %s is of PostgreSQL %s, and this release brings %s: start the newer release that wrote it"
                .formatted(folder.path(), old, ours));
      }
      upgrade(old, ours);
    }
  }

  private Path whole() {
    return next.resolve("whole");
  }

  /**
   * Returns an unused directory for the old data. One may exist already if the operator downgraded
   * and is upgrading again.
   */
  private Path kept(String version) {
    Path old = folder.path().resolve("old-" + version);
    for (int again = 2; Files.exists(old.resolve("data")); again++) {
      old = folder.path().resolve("old-%s-%d".formatted(version, again));
    }
    return old;
  }

  private static Optional<String> versionOf(Path data) throws IOException {
    Path file = data.resolve("PG_VERSION");
    return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
  }

  private void upgrade(String old, String ours) throws IOException {
    Path oldBin =
        PostgresBinaries.find(folder.path(), old)
            .orElseThrow(
                () ->
                    new UnusableFolderException(
                        "the data in %s is of PostgreSQL %s, whose programs are missing there: start the release that wrote it once, or restore a backup"
                            .formatted(folder.path(), old)));
    requireRoom();
    Files.createDirectories(next);
    folder.giveToOwner();
    Initdb.run(bin, unprivileged, next.resolve("data"), folder.passwordFile());
    PostgresProcess from = start(folder.path(), oldBin);
    try {
      PostgresProcess to = start(next, bin);
      try {
        copy(address(folder.path()), address(next), old, ours);
      } catch (SQLException e) {
        throw new IOException(
            "the data of PostgreSQL %s cannot be taken along to %s, and is as it was: %s"
                .formatted(old, ours, e.getMessage()),
            e);
      } finally {
        to.stop();
      }
    } finally {
      from.stop();
    }
    Files.createFile(whole());
    takeOver();
  }

  private PostgresProcess start(Path place, Path programs) throws IOException {
    return PostgresProcess.start(place, programs, unprivileged, EmbeddedPostgres.freePort());
  }

  private RunningPostgres address(Path place) throws IOException {
    List<String> lines = Orphan.lines(place.resolve("data").resolve("postmaster.pid"));
    return RunningPostgres.at(Integer.parseInt(PostgresProcess.port(lines)), folder.password());
  }

  private void requireRoom() throws IOException {
    long needed = (long) (FileTree.size(folder.data()) * ROOM);
    long free = Files.getFileStore(folder.path()).getUsableSpace();
    if (free < needed) {
      throw new UnusableFolderException(
          "the new PostgreSQL needs %,d MB beside the old data in %s, and %,d MB are free: make room and start again"
              .formatted(needed / 1_000_000, folder.path(), free / 1_000_000));
    }
  }

  private static void copy(RunningPostgres from, RunningPostgres to, String old, String ours)
      throws SQLException {
    try (Connection source = connect(from);
        Connection target = connect(to)) {
      Optional<String> schema = schemaOf(source);
      if (schema.isEmpty()) {
        return; // the first start was interrupted
      }
      // Recreate the source's schema version, so that the new release's migrations run afterwards
      // and can be repeated.
      Flyway.configure()
          .dataSource(to.jdbcUrl(), to.user(), to.password())
          .locations("classpath:db/migration")
          .target(MigrationVersion.fromVersion(schema.get()))
          .load()
          .migrate();
      long size = DatabaseCopy.size(source);
      LOG.info(
          "taking the data along from PostgreSQL {} to {}: {} MB, about {}",
          old,
          ours,
          size / 1_000_000,
          inWords(size / BYTES_A_SECOND));
      DatabaseCopy.run(source, target, new Progress(size));
    }
  }

  private static Optional<String> schemaOf(Connection database) throws SQLException {
    try (Query query = HAS_SCHEMA.on(database)) {
      if (query.one(row -> row.getBoolean(1)).equals(Optional.of(false))) {
        return Optional.empty();
      }
    }
    try (Query query = SCHEMA_VERSION.on(database)) {
      return query.one(row -> row.getString(1));
    }
  }

  private static Connection connect(RunningPostgres server) throws SQLException {
    return DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
  }

  private static String inWords(long seconds) {
    return seconds < 60 ? "a minute" : (seconds / 60 + 1) + " minutes";
  }

  /** Logs the progress periodically. */
  private static final class Progress implements LongConsumer {

    private final long size;
    private long said = System.nanoTime();

    Progress(long size) {
      this.size = size;
    }

    @Override
    public void accept(long copied) {
      long now = System.nanoTime();
      if (now - said > BETWEEN_WORDS.toNanos()) {
        said = now;
        LOG.info("{} of {} MB", copied / 1_000_000, size / 1_000_000);
      }
    }
  }

  /** Switches to the new data directory. An earlier start may have completed any of these steps. */
  private void takeOver() throws IOException {
    Path made = next.resolve("data");
    if (Files.exists(made)) {
      Optional<String> version = versionOf(folder.data());
      if (version.isPresent()) {
        Path old = Files.createDirectories(kept(version.get()));
        Files.move(folder.data(), old.resolve("data"));
        LOG.info(
            "the data is with the new PostgreSQL; as it was it stays in {}, for you to remove when all is well",
            old);
      }
      Files.move(made, folder.data());
    }
    FileTree.delete(next);
    folder.giveToOwner();
  }
}
