package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.cli.Main;
import io.kodama.local.PostgresServer;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.embedded.EmbeddedPostgres;
import io.kodama.releases.DatabaseDump;
import io.kodama.releases.DirectoryDump;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient;
import io.kodama.releases.Release;
import io.kodama.releases.ReleaseArchive;
import io.kodama.releases.ReleaseArchiveVerifier;
import io.kodama.releases.ReleasedClientPrograms;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Runs the current server on data recorded from earlier releases. */
@Tag("system")
class ReleasedDataIT {

  /** Moves deadlines as if the recorded server had been running until a moment ago. */
  private static final Map<String, String> DEADLINES =
      Map.of(
          "refresh_tokens",
          "expires_at = now() + interval '30 days'",
          "codes",
          "expires_at = now() + (expires_at - created_at)",
          "profiles",
          "status_until = now() + interval '1 day' WHERE status_until IS NOT NULL",
          "uploads",
          "expires_at = now() + interval '1 day'",
          "letters",
          "created_at = now(), due_at = now()",
          "import_runs",
          "updated_at = now()");

  /** The recorded data set that uses every feature. The released client programs run against it. */
  private static final String TEAM = "team";

  @TempDir private Path folder;

  /**
   * The data recorded from one server.
   *
   * @param folder the directory of the archive
   */
  record RecordedData(Release release, Path folder) {

    @Override
    public String toString() {
      return release + ", " + folder.getFileName();
    }
  }

  static List<RecordedData> left() {
    return Release.all().stream()
        .flatMap(
            release ->
                ReleaseArchive.folders(release).stream()
                    .map(data -> new RecordedData(release, data)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("left")
  void shouldServeDataOfEarlierRelease(
      RecordedData recorded, @TempDir Path programs, @TempDir Path stateDir) throws Exception {
    try (ExternalServices counterparts = new ExternalServices();
        HttpClient http = HttpClient.newHttpClient()) {
      ReleaseArchive archive = ReleaseArchive.read(recorded.folder(), counterparts);
      restoreDataDirectory(recorded, archive, counterparts);
      try (Server server = Server.start(config(counterparts, stateDir.resolve("kodama.yaml")))) {
        if (needsMigration(recorded)) {
          assertThat(folder.resolve("before-upgrade")).as("the way back").isNotEmptyDirectory();
        }
        ReleaseArchiveVerifier visit =
            new ReleaseArchiveVerifier(
                new PlainApiClient(http, URI.create(server.url())), archive, recorded.folder());
        visit.verifyRecordedResponses();
        visit.verifySending();
        visit.refresh();
        visit.signIn();
        visit.callAsBackend();
        visit.useCredentials(counterparts);
        if (recorded.folder().endsWith(TEAM)) {
          ReleasedClientPrograms.run(
              recorded.release(), programs, server.url(), archive.apiKey(), stateDir.toString());
        }
      }
    }
  }

  /** Identity providers can be declared in a file, but not as flags. */
  private Config config(ExternalServices counterparts, Path file) throws IOException {
    new ObjectMapper().writeValue(file.toFile(), counterparts.settings());
    return SettingsCatalog.sources()
        .file(file)
        .flags(Map.of("data.dir", folder.toString(), "http.host", "127.0.0.1", "http.port", "0"))
        .load();
  }

  private static boolean needsMigration(RecordedData recorded) throws IOException {
    String rows = Files.readString(recorded.folder().resolve(ReleaseArchive.ROWS));
    try (Stream<Path> migrations = Files.list(Path.of("src/main/resources/db/migration"))) {
      return migrations.anyMatch(file -> !rows.contains(file.getFileName().toString()));
    }
  }

  /**
   * Recreates the data directory as the release wrote it. The file layout is deliberately repeated
   * here, so that a server that changes the layout fails the test.
   */
  private void restoreDataDirectory(
      RecordedData recorded, ReleaseArchive archive, ExternalServices counterparts)
      throws Exception {
    TestServers.initDataDirectory(folder);
    assertThat(folder.resolve("postgres/data/PG_VERSION"))
        .as("the data folder of %s is of this PostgreSQL, and no other can open it", recorded)
        .hasContent(archive.postgres());
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(folder);
        Connection connection =
            DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password())) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
      }
      load(connection, recorded, counterparts::fromPlaceholders);
    }
    Path files = recorded.folder().resolve(ReleaseArchive.FILES);
    if (Files.exists(files)) {
      DirectoryDump.write(folder, Files.readString(files));
    }
    Path keys =
        Files.copy(recorded.folder().resolve(ReleaseArchive.KEYS), folder.resolve("keys.json"));
    Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
  }

  private static void load(
      Connection connection, RecordedData recorded, UnaryOperator<String> addresses)
      throws SQLException, IOException {
    DatabaseDump.load(
        connection, Files.readString(recorded.release().data().resolve(ReleaseArchive.SCHEMA)));
    DatabaseDump.load(
        connection,
        addresses.apply(Files.readString(recorded.folder().resolve(ReleaseArchive.ROWS))));
    try (Statement statement = connection.createStatement()) {
      for (String table : DatabaseDump.tables(connection).keySet()) {
        if (DEADLINES.containsKey(table)) {
          statement.execute("UPDATE " + table + " SET " + DEADLINES.get(table));
        }
      }
    }
  }

  /**
   * During a rolling upgrade, servers of the previous version run alongside new ones, so every row
   * must stay as they wrote it.
   */
  @Test
  @Requires(Program.POSTGRESQL)
  void shouldKeepAllRowsOfLatestReleaseWhenClusterMigrates() throws Exception {
    Release latest = Release.all().getLast();
    try (PostgresServer postgres = PostgresServer.temporary(folder)) {
      postgres.start();
      try (Connection connection =
          DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), "")) {
        load(
            connection,
            new RecordedData(latest, latest.data().resolve(TEAM)),
            UnaryOperator.identity());
        Map<String, String> tables = DatabaseDump.tables(connection);
        Map<String, List<String>> before = rows(connection, tables);

        assertThat(migrate(postgres)).isEqualTo("The schema is up to date.\n");

        Map<String, List<String>> now = rows(connection, tables);
        assertThat(missing(before, now)).as("rows that %s would not find", latest).isEmpty();
      }
    }
  }

  private static Map<String, List<String>> rows(Connection connection, Map<String, String> tables)
      throws SQLException, IOException {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (Map.Entry<String, String> table : tables.entrySet()) {
      rows.put(
          table.getKey(),
          DatabaseDump.rows(connection, table.getKey(), table.getValue()).lines().toList());
    }
    return rows;
  }

  private static List<String> missing(
      Map<String, List<String>> before, Map<String, List<String>> now) {
    List<String> missing = new ArrayList<>();
    before.forEach(
        (table, rows) -> {
          Set<String> today = Set.copyOf(Objects.requireNonNull(now.get(table)));
          rows.stream()
              .filter(row -> !today.contains(row))
              .forEach(row -> missing.add(table + ": " + row));
        });
    return missing;
  }

  private static String migrate(PostgresServer postgres) {
    StringWriter output = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
    line.execute(
        "migrate",
        "--composition=cluster",
        "--db.url=" + postgres.jdbcUrl(),
        "--db.user=" + postgres.user(),
        "--redis.url=redis://127.0.0.1:1",
        "--rabbit.urls=amqp://127.0.0.1:1");
    return output.toString();
  }
}
