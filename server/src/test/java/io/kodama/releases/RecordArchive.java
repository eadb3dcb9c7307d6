package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.platform.db.embedded.RunningPostgres;
import io.kodama.releases.PlainApiClient.Response;
import io.kodama.releases.ReleaseArchive.RecordedResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.flywaydb.core.api.MigrationVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the archive of a new release. This is a tool, not a test: it runs a {@link
 * ReleaseScenario} on that release's server and saves the resulting data. See the README next to
 * the archives for usage.
 */
class RecordArchive {

  private static final Path JAR =
      Path.of(System.getProperty("kodama.server.jar", "target/kodama.jar"));

  /** Tables that are empty unless a request is in progress or Cassandra is configured. */
  private static final Set<String> MAY_BE_EMPTY =
      Set.of("arriving_files", "file_moves", "remote_departures", "remote_erasures");

  /** Fields that depend on the day on which an archive is opened. */
  private static final List<String> VOLATILE = List.of("expires_at", "last_seen", "until");

  private static final List<String> ROOM_PARTS =
      List.of(
          "/members",
          "/notifications",
          "/messages?limit=200",
          "/changes?after_rev=0",
          "/events",
          "/pins",
          "/files",
          "/retention");

  private final Release release = Release.of(Integer.getInteger("kodama.release.write"));

  @TempDir private Path work;

  private interface ScenarioAction {
    void run(ReleaseScenario scenario, ExternalServices services, Connection database)
        throws Exception;
  }

  /** Records a team that uses every feature. */
  @Test
  void recordTeam() throws Exception {
    String rows =
        record(
            "team",
            List.of(),
            (scenario, services, database) -> {
              scenario.signUp();
              scenario.createConversations();
              new ContentScenario(scenario).run();
              new IntegrationScenario(scenario, services).run();
              new AccountScenario(scenario, services).run();
              for (String permission : List.of("read", "write", "manage")) {
                scenario.store(
                    permission + " key",
                    command("apikey", "create", permission, "--rights=" + permission));
              }
              exhaustRetries(scenario, database);
              scenario.configureDevices();
              awaitRows(database, "push_notices");
              awaitRows(database, "file_figures");
            },
            ReleaseScenario::deleteRoom);

    assertThat(
            Pattern.compile("(?m)^TRUNCATE (.*);")
                .matcher(rows)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .split(", ", -1))
        .as("every table needs rows: add what writes them to the scene")
        .filteredOn(table -> !rows.contains("\nCOPY " + table + " "))
        .isSubsetOf(MAY_BE_EMPTY);
  }

  /** Records a demo server that a new user went on to use. */
  @Test
  void recordDemo() throws Exception {
    record("demo", List.of("--demo"), (scenario, _, _) -> scenario.join("mika"), scenario -> {});
  }

  /**
   * Records one archive and returns its rows.
   *
   * @param flags the flags for {@code kodama run}
   * @param last runs after everything else, because the server soon cleans up the data it leaves
   */
  private String record(
      String name, List<String> flags, ScenarioAction action, Consumer<ReleaseScenario> last)
      throws Exception {
    Path folder = Files.createDirectories(release.data().resolve(name));
    try (ExternalServices services = new ExternalServices();
        KodamaProcess server = server(flags, services);
        HttpClient http = HttpClient.newHttpClient()) {
      server.start();
      PlainApiClient calls =
          new PlainApiClient(http, URI.create("http://127.0.0.1:" + server.port()));
      ReleaseScenario scenario = new ReleaseScenario(calls);
      String postgres = Files.readString(data().resolve("postgres/data/PG_VERSION")).strip();
      RunningPostgres database = RunningPostgres.find(data()).orElseThrow();
      try (Connection connection =
          DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password())) {
        action.run(scenario, services, connection);
        String key = command("apikey", "create", "backend");
        String revoked = command("apikey", "create", "former");
        command("apikey", "revoke", "former");
        Files.writeString(
            release.data().resolve(ReleaseArchive.SCHEMA),
            DatabaseDump.schema(connection, migrations()));
        last.accept(scenario);
        lockDeletedRooms(connection);
        new ReleaseArchive(
                postgres,
                scenario.users(),
                key,
                revoked,
                scenario.stored(),
                recordResponses(calls, scenario))
            .write(folder, services);
        String rows = services.toPlaceholders(DatabaseDump.rows(connection));
        Files.writeString(folder.resolve(ReleaseArchive.ROWS), rows);
        Files.writeString(
            folder.resolve(ReleaseArchive.FILES),
            DirectoryDump.read(data(), data().resolve("files")));
        Files.writeString(
            folder.resolve(ReleaseArchive.KEYS),
            Files.readString(data().resolve(ReleaseArchive.KEYS)) + "\n");
        return rows;
      }
    }
  }

  private KodamaProcess server(List<String> flags, ExternalServices services) throws IOException {
    List<String> all = new ArrayList<>(flags);
    all.add("--data=" + data());
    Path config = work.resolve("kodama.yaml");
    new ObjectMapper().writeValue(config.toFile(), services.settings());
    all.add("--config=" + config);
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = free.getLocalPort();
      return new KodamaProcess(
          "kodama", "embedded", work, ServerProgram.jar(JAR), port, "768m", all);
    }
  }

  /** Skips the day for which the server retries a failing outgoing webhook. */
  private static void exhaustRetries(ReleaseScenario scenario, Connection connection)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      await()
          .atMost(ExternalServices.TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () -> {
                statement.execute(
                    "UPDATE listeners SET attempts = 100, due_at = now() WHERE attempts > 0");
                JsonNode failed =
                    scenario.get("sakura", scenario.stored("failed deliveries")).requireSuccess();
                return !failed.findValues("seq").isEmpty();
              });
    }
  }

  /** Waits until a background job has written to the table. */
  private static void awaitRows(Connection connection, String table) {
    await(table)
        .atMost(ExternalServices.TIMEOUT.multipliedBy(2))
        .until(() -> !DatabaseDump.rows(connection, table, "1").isEmpty());
  }

  /** Locks the deleted rooms. The server skips locked rows and would otherwise purge them soon. */
  private static void lockDeletedRooms(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SELECT room_id FROM deleted_rooms FOR UPDATE");
    }
  }

  private Path data() {
    return work.resolve("data");
  }

  /** Runs a short command of the release, and returns what it printed. */
  private String command(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java")));
    command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-jar", JAR.toString()));
    command.addAll(List.of(arguments));
    command.add("--data=" + data());
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command + " failed");
    }
    return output.strip();
  }

  /**
   * Records each user's responses about their own account and each room, and the messages of each
   * room once.
   */
  private static List<RecordedResponse> recordResponses(
      PlainApiClient calls, ReleaseScenario scenario) {
    List<RecordedResponse> responses = new ArrayList<>();
    List<String> read = new ArrayList<>();
    for (ArchivedUser person : scenario.users()) {
      List<String> paths =
          new ArrayList<>(
              List.of(
                  "/users/me",
                  "/users/me/notifications",
                  "/devices",
                  "/rooms?limit=500",
                  "/sync?device_id=" + person.device()));
      for (String room : scenario.rooms()) {
        String path = "/rooms/" + room;
        paths.add(path);
        if (!read.contains(room) && calls.get(path, person.accessToken()).status() == 200) {
          read.add(room);
          for (String part : ROOM_PARTS) {
            paths.add(path + part);
          }
        }
      }
      paths.addAll(scenario.views(person.username()));
      for (String path : paths) {
        Response answer = calls.get(path, person.accessToken());
        for (String field : VOLATILE) {
          answer.body().findParents(field).forEach(object -> ((ObjectNode) object).remove(field));
        }
        responses.add(
            new RecordedResponse(person.username(), path, answer.status(), answer.body()));
      }
    }
    return responses;
  }

  private static List<String> migrations() throws IOException {
    List<String> migrations = new ArrayList<>();
    try (JarFile jar = new JarFile(JAR.toFile())) {
      List<JarEntry> files =
          jar.stream()
              .filter(file -> file.getName().matches("db/migration/V[\\d_]+__.*\\.sql"))
              .sorted(Comparator.comparing(RecordArchive::version))
              .toList();
      for (JarEntry file : files) {
        try (InputStream in = jar.getInputStream(file)) {
          migrations.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return migrations;
  }

  private static MigrationVersion version(JarEntry migration) {
    return MigrationVersion.fromVersion(migration.getName().replaceAll(".*/V([\\d_]+?)__.*", "$1"));
  }
}
