package io.kodama.platform.db.embedded;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests share one directory, because unpacking and initializing it takes seconds. Each test
 * restarts PostgreSQL on it.
 */
@Tag("system")
class EmbeddedPostgresIT {

  @TempDir private static Path folder;

  private EmbeddedPostgres postgres;

  @BeforeEach
  void start() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    postgres = EmbeddedPostgres.start(folder);
  }

  @AfterEach
  void stop() {
    postgres.close();
  }

  @Test
  void shouldUseDurableSettings() throws Exception {
    for (String setting :
        List.of("fsync", "full_page_writes", "synchronous_commit", "data_checksums")) {
      assertThat(query("SHOW " + setting)).as(setting).isEqualTo("on");
    }
    assertThat(query("SHOW server_encoding")).isEqualTo("UTF8");
    assertThat(query("SHOW listen_addresses")).isEqualTo("127.0.0.1");
  }

  @Test
  void shouldRejectWrongPassword() {
    assertThatThrownBy(() -> DriverManager.getConnection(postgres.jdbcUrl(), "kodama", "guess"))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("password");
  }

  @Test
  void shouldRestrictPasswordFileToOwner() throws IOException {
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(folder.resolve("postgres/password"))))
        .isEqualTo("rw-------");
  }

  @Test
  void shouldDetectCopyMadeWhileRunning(@TempDir Path copy) throws Exception {
    DataDirectoryCopyDetector here = new DataDirectoryCopyDetector(PostgresDirectory.open(folder));
    assertThat(here.warnIfUnsafeCopy()).as("killed and started again").isFalse();

    Path data = Files.createDirectories(copy.resolve("postgres/data"));
    Files.copy(folder.resolve("postgres/home"), copy.resolve("postgres/home"));
    Files.copy(folder.resolve("postgres/data/postmaster.pid"), data.resolve("postmaster.pid"));
    DataDirectoryCopyDetector there = new DataDirectoryCopyDetector(PostgresDirectory.open(copy));

    assertThat(there.warnIfUnsafeCopy()).isTrue();
    there.markAsOriginal();
    assertThat(there.warnIfUnsafeCopy())
        .as("no warning once it is marked as the original")
        .isFalse();
    Files.delete(copy.resolve("postgres/home"));
    assertThat(there.warnIfUnsafeCopy()).as("a directory of an earlier release").isFalse();
  }

  @Test
  void shouldKeepDataAcrossRestart() throws Exception {
    run("CREATE TABLE kept AS SELECT 42 AS answer");

    postgres.close();
    postgres.close();
    postgres = EmbeddedPostgres.start(folder);

    assertThat(query("SELECT answer FROM kept")).isEqualTo("42");
  }

  /** Simulates a directory restored from an archive, a network share or an object store. */
  @Test
  void shouldStartOnCopyWithoutPermissionsAndEmptyDirectories() throws Exception {
    run("CREATE TABLE copied AS SELECT 42 AS answer");
    postgres.close();
    try (Stream<Path> walk = Files.walk(folder.resolve("postgres"))) {
      for (Path path : List.copyOf(walk.toList()).reversed()) {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
          loseFolder(path);
        } else if (!Files.isSymbolicLink(path)) {
          Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r--r--"));
        }
      }
    }

    postgres = EmbeddedPostgres.start(folder);

    assertThat(query("SELECT answer FROM copied")).isEqualTo("42");
    assertThat(Files.getPosixFilePermissions(folder.resolve("postgres/password")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  private static void loseFolder(Path path) throws IOException {
    try (Stream<Path> contents = Files.list(path)) {
      if (contents.findAny().isEmpty()) {
        Files.delete(path);
        return;
      }
    }
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  void shouldNotTouchDataOfNewerPostgres() throws Exception {
    postgres.close();
    Path version = folder.resolve("postgres/data/PG_VERSION");
    String own = Files.readString(version);
    Files.writeString(version, "99\n");

    assertThatThrownBy(() -> EmbeddedPostgres.start(folder))
        .isInstanceOf(UnusableDataDirectoryException.class)
        .hasMessageContaining("Start the newer Kodama release");

    Files.writeString(version, own);
    postgres = EmbeddedPostgres.start(folder);
  }

  @Test
  void shouldReportWhyPostgresFailsToStart() throws Exception {
    postgres.close();
    Path settings = folder.resolve("postgres/data/postgresql.conf");
    String own = Files.readString(settings);
    Files.writeString(settings, "walls = high\n");

    assertThatThrownBy(() -> EmbeddedPostgres.start(folder))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("configuration file ")
        .hasMessageEndingWith(
            "; for details, see " + folder.toRealPath().resolve("postgres/postgres.log"));

    Files.writeString(settings, own);
    postgres = EmbeddedPostgres.start(folder);
  }

  @Test
  void shouldRejectSecondServerOnSameDirectory() throws Exception {
    assertThatThrownBy(() -> EmbeddedPostgres.start(folder))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("in use by another Kodama server");
    assertThat(query("SELECT 1")).isEqualTo("1");
  }

  @Test
  void shouldRejectSecondServerAfterLockFileWasDeleted() throws Exception {
    ProcessHandle running = server();
    Files.delete(folder.resolve("postgres/lock"));

    assertThatThrownBy(() -> EmbeddedPostgres.start(folder))
        .isInstanceOf(DataDirectoryInUseException.class);
    assertThat(running.isAlive()).isTrue();
  }

  @Test
  void shouldNamePasswordFileThatIsDamagedWhileRunning() throws IOException {
    for (String rest : List.of("trunc", "")) {
      Path file = Files.writeString(folder.resolve("postgres/password"), rest);

      assertThatThrownBy(() -> RunningPostgres.find(folder)).hasMessageContaining(file.toString());
    }
  }

  @Test
  void shouldKeepUpgradedCopyThatWasNotMovedIntoPlace() throws Exception {
    run("CREATE TABLE upgraded AS SELECT 42 AS answer");
    postgres.close();
    Path next = Files.createDirectory(folder.resolve("postgres/next"));
    Files.move(folder.resolve("postgres/data"), next.resolve("data"));

    assertThatThrownBy(() -> EmbeddedPostgres.start(folder))
        .hasMessageContaining("missing or empty");

    Files.createFile(next.resolve("whole"));
    postgres = EmbeddedPostgres.start(folder);
    assertThat(query("SELECT answer FROM upgraded")).isEqualTo("42");
  }

  @Test
  void shouldRestartPostgresOnSamePortWhenItDies() throws Exception {
    run("CREATE TABLE survived AS SELECT 42 AS answer");
    String url = postgres.jdbcUrl();
    ProcessHandle killed = server();

    killed.destroyForcibly();

    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(query("SELECT answer FROM survived")).isEqualTo("42"));
    assertThat(postgres.jdbcUrl()).isEqualTo(url);
    assertThat(server().pid()).isNotEqualTo(killed.pid());
  }

  @Test
  void shouldLeaveNothingRunningAfterClose() throws IOException {
    ProcessHandle running = server();

    postgres.close();

    assertThat(running.isAlive()).isFalse();
  }

  @Test
  void shouldNotRestartPostgresAfterClose() throws Exception {
    ProcessHandle running = server();
    running.destroyForcibly();
    postgres.close();

    postgres = EmbeddedPostgres.start(folder);

    assertThat(query("SELECT 1")).isEqualTo("1");
  }

  private ProcessHandle server() throws IOException {
    String pid = Files.readAllLines(folder.resolve("postgres/data/postmaster.pid")).getFirst();
    return ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow();
  }

  private String query(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  private void run(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password());
  }
}
