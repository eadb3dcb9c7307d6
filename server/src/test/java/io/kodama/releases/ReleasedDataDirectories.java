package io.kodama.releases;

import io.kodama.app.TestServers;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.platform.db.embedded.PostgresDirectory;
import io.kodama.platform.db.embedded.RunningPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recreates data directories as a release wrote them. The file layout is deliberately repeated
 * here, so that a server that changes the layout fails the test.
 */
public final class ReleasedDataDirectories {

  private static final Pattern RELEASED_FILES =
      Pattern.compile("postgres(/(password|initialised|data(/.*)?|programs-.*))?");

  private final Path template;

  /** Creates an empty database in a directory, as the template for all others. */
  public ReleasedDataDirectories(Path template) throws IOException, SQLException {
    this.template = template;
    try (var _ = startWithoutFsync(template)) {
      TestServers.prepareTemplate(template);
    }
  }

  /** Fills an empty directory from the directory of an archive. */
  public void restore(Release release, Path archive, ExternalServices services, Path target)
      throws IOException, SQLException {
    copyTemplate(target);
    SlackScenario.holdEvents(services);
    SlackRoomScenario.holdEvents(services);
    Path keys = Files.copy(archive.resolve(ReleaseArchive.KEYS), target.resolve("keys.json"));
    Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
    try (var _ = startWithoutFsync(target);
        Connection connection = connect(target)) {
      load(
          connection,
          release,
          services.fromPlaceholders(Files.readString(archive.resolve(ReleaseArchive.ROWS))));
    }
    Path files = archive.resolve(ReleaseArchive.FILES);
    if (Files.exists(files)) {
      DirectoryDump.write(target, Files.readString(files));
    }
  }

  /** Loads the schema of a release and the rows of one of its archives into an empty database. */
  public static void load(Connection connection, Release release, String rows)
      throws SQLException, IOException {
    // In the transaction that created a table, TRUNCATE need not replace its files.
    connection.setAutoCommit(false);
    DatabaseDump.load(connection, Files.readString(release.data().resolve(ReleaseArchive.SCHEMA)));
    DatabaseDump.load(connection, rows);
    ArchiveDeadlines.move(connection, release);
    connection.setAutoCommit(true);
  }

  /** Connects to the running database of a data directory. */
  public static Connection connect(Path dataDirectory) throws IOException, SQLException {
    RunningPostgres postgres = RunningPostgres.find(dataDirectory).orElseThrow();
    return DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password());
  }

  private static EmbeddedPostgres startWithoutFsync(Path dataDirectory) throws IOException {
    PostgresDirectory directory = PostgresDirectory.open(dataDirectory);
    return EmbeddedPostgres.start(
        directory,
        directory.commandPrefix(),
        List.of(
            "fsync=off",
            "full_page_writes=off",
            "autovacuum=off",
            "wal_recycle=off",
            "shared_buffers=16MB"));
  }

  private void copyTemplate(Path target) throws IOException {
    try (Stream<Path> files = Files.walk(template)) {
      for (Path file : files.toList()) {
        String name = template.relativize(file).toString();
        if (name.startsWith("postgres/programs-")
            && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          Files.createLink(target.resolve(name), file);
        } else if (RELEASED_FILES.matcher(name).matches()) {
          Files.copy(
              file,
              target.resolve(name),
              StandardCopyOption.COPY_ATTRIBUTES,
              LinkOption.NOFOLLOW_LINKS);
        }
      }
    }
  }
}
