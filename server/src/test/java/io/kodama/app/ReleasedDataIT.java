package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.cli.Main;
import io.kodama.local.PostgresServer;
import io.kodama.platform.config.Config;
import io.kodama.releases.DatabaseDump;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient;
import io.kodama.releases.Release;
import io.kodama.releases.ReleaseArchive;
import io.kodama.releases.ReleaseArchiveVerifier;
import io.kodama.releases.ReleasedClientPrograms;
import io.kodama.releases.ReleasedDataDirectories;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Runs the current server on data recorded from earlier releases. */
@Tag("system")
class ReleasedDataIT {

  /** The recorded data set that uses every feature. The released client programs run against it. */
  private static final String TEAM = "team";

  private static ReleasedDataDirectories directories;

  @TempDir private Path folder;

  @BeforeAll
  static void createTemplate(@TempDir Path template) throws IOException, SQLException {
    directories = new ReleasedDataDirectories(template);
  }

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

  static List<RecordedData> archives() {
    return Release.all().stream()
        .flatMap(
            release ->
                ReleaseArchive.folders(release).stream()
                    .map(data -> new RecordedData(release, data)))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("archives")
  void shouldServeDataOfEarlierRelease(
      RecordedData recorded, @TempDir Path programs, @TempDir Path stateDir) throws Exception {
    try (ExternalServices counterparts = new ExternalServices();
        HttpClient http = HttpClient.newHttpClient()) {
      ReleaseArchive archive = ReleaseArchive.read(recorded.folder(), counterparts);
      directories.restore(recorded.release(), recorded.folder(), counterparts, folder);
      assertThat(folder.resolve("postgres/data/PG_VERSION"))
          .as("only the PostgreSQL version of %s can open its data", recorded)
          .hasContent(archive.postgres());
      try (Server server =
              Server.start(
                  config(
                      counterparts.settings(recorded.release()), stateDir.resolve("kodama.yaml")));
          Connection database = ReleasedDataDirectories.connect(folder)) {
        if (needsMigration(recorded)) {
          assertThat(folder.resolve("before-upgrade"))
              .as("the pre-upgrade backup")
              .isNotEmptyDirectory();
        }
        try (Statement sql = database.createStatement();
            ResultSet marker =
                sql.executeQuery("SELECT FROM installation WHERE key = 'backup.full-archives'")) {
          assertThat(marker.next())
              .as("nightly archives of releases up to 0.3.0 stay self-contained")
              .isEqualTo(recorded.release().number() <= 3);
        }
        ReleaseArchiveVerifier visit =
            new ReleaseArchiveVerifier(
                new PlainApiClient(http, URI.create(server.url())),
                archive,
                recorded.folder(),
                counterparts,
                database);
        visit.verifyRecordedResponses();
        visit.verifySending();
        visit.refresh();
        visit.signIn();
        visit.callAsBackend();

        if (recorded.folder().endsWith(TEAM)) {
          visit.useFeatures(recorded.release());
          if (recorded.release().equals(Release.latest())) {
            ReleasedClientPrograms.run(
                recorded.release(), programs, server.url(), archive.apiKey(), stateDir.toString());
            await().until(() -> hasReadFilesAgain(database));
          }
        }
      }
    }
  }

  private static boolean hasReadFilesAgain(Connection database) throws SQLException {
    try (Statement sql = database.createStatement();
        ResultSet done =
            sql.executeQuery(
                """
                SELECT FROM document_texts WHERE passages = '{Contents,Prune the wisteria}'
                  AND NOT EXISTS (SELECT FROM file_texts WHERE text_id IS NULL)""")) {
      return done.next();
    }
  }

  /** Identity providers can be declared in a file, but not as flags. */
  private Config config(Map<String, String> settings, Path file) throws IOException {
    new ObjectMapper().writeValue(file.toFile(), settings);
    return SettingsCatalog.sources()
        .file(file)
        .flags(Map.of("data.dir", folder.toString(), "http.host", "127.0.0.1", "http.port", "0"))
        .load();
  }

  private static boolean needsMigration(RecordedData recorded) throws IOException {
    String rows = Files.readString(recorded.folder().resolve(ReleaseArchive.ROWS));
    try (Stream<Path> migrations = Files.list(Path.of("src/main/resources/db/migration"))) {
      return migrations
          .filter(file -> file.toString().endsWith(".sql"))
          .anyMatch(file -> !rows.contains(file.getFileName().toString()));
    }
  }

  /**
   * During a rolling upgrade, old servers run alongside new ones, so every row must stay as they
   * wrote it.
   */
  @Test
  @Requires(Program.POSTGRESQL)
  void shouldKeepAllRowsOfThePreviousReleaseWhenClusterMigrates() throws Exception {
    try (PostgresServer postgres = PostgresServer.temporary(folder)) {
      postgres.start();
      assertMigrationKeepsRows(postgres, Release.latest());
    }
  }

  private static void assertMigrationKeepsRows(PostgresServer postgres, Release release)
      throws SQLException, IOException {
    try (Connection connection =
        DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), "")) {
      DatabaseDump.load(connection, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
      ReleasedDataDirectories.load(
          connection,
          release,
          Files.readString(release.data().resolve(TEAM).resolve(ReleaseArchive.ROWS)));
      // The intended changes: a group message loses its owner, and a token may be of the api-key.
      DatabaseDump.load(
          connection,
          """
          WITH started AS (
            SELECT room_id FROM rooms WHERE room_type = 'group' AND name IS NULL AND equal_rights IS NULL
              AND room_id NOT IN (SELECT id FROM external_ids WHERE kind = 'room')),
          demoted AS (UPDATE room_members SET role = 'member' WHERE room_id IN (SELECT room_id FROM started))
          UPDATE rooms SET equal_rights = true WHERE room_id IN (SELECT room_id FROM started);
          UPDATE issued_tokens SET issuer = issuer || '-k1000000000' WHERE issuer NOT LIKE '%k%'""");
      Map<String, String> tables = DatabaseDump.tables(connection);
      tables.remove("push_rooms"); // a view that no supported release reads
      Map<String, List<String>> before = rows(connection, tables);

      assertThat(migrate(postgres)).isEqualTo("The schema is up to date.\n");

      assertThat(missing(before, rows(connection, tables)))
          .as("rows that %s would not find", release)
          .isEmpty();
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
