package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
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

  /** Fields that depend on the day on which an archive is opened. */
  private static final List<String> VOLATILE =
      List.of(
          "expires_at", "last_seen", "paused_until", "slow_mode_until", "until", "utc_offset_s");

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
    void run(ReleaseScenario scenario, ExternalServices services, ArchiveDatabase database)
        throws Exception;
  }

  /** Records a team that uses every feature. */
  @Test
  void recordTeam(@TempDir Path scannerFolder) throws Exception {
    Set<String> unused =
        record(
            "team",
            List.of(),
            (scenario, services, database) -> {
              scenario.signUp();
              scenario.createConversations();
              new ContentScenario(scenario).run();
              new IntegrationScenario(scenario, services).run();
              new AdministrationScenario(scenario, services).run(scannerFolder);
              new AccountScenario(scenario, services).run();
              for (String permission : List.of("read", "write", "manage")) {
                scenario.store(
                    permission + " key",
                    command("apikey", "create", permission, "--rights=" + permission));
              }
              exhaustRetries(scenario, database);
              new ModerationScenario(scenario, services).run();
              new DirectoryScenario(scenario, services, database).run();
              new TokenScenario(scenario).run();
              new OAuthScenario(scenario).run();
              new SlackScenario(scenario, services, database).run();
              new SlackViewScenario(scenario, services).run();
              new SlackRoomScenario(scenario, services, database).run();
              new ProfileScenario(scenario, database).run();
              new ConversationScenario(scenario, database).run();
              new LongThreadScenario(scenario, database).run();
              new BackendScenario(scenario, services, database).run();
              new EpochScenario(scenario, database).run();
              scenario.configureDevices();
              new MessagingScenario(scenario, services, database).run();
              new PendingWorkScenario(scenario, services, database).run();
              new AccountScenario(scenario, services).settings();
              new AdministrationScenario(scenario, services).settings();
              database.awaitRow("push_notices");
              database.awaitRow("file_figures WHERE NOT EXISTS (SELECT FROM file_moves)");
            },
            (scenario, services, database) -> {
              scenario.deleteRoom();
              // The server skips locked rows and would otherwise purge the room soon.
              database.execute("SELECT FROM deleted_rooms FOR UPDATE");
              new PendingWorkScenario(scenario, services, database).startAndBlock();
            });

    assertThat(unused)
        .as("every table and column needs a value: add the request that writes it to a scenario")
        .isSubsetOf(
            CompatibilityList.read(release.folder().resolveSibling("unrecorded.txt")).keySet());
  }

  /** Records a demo server that a new user went on to use. */
  @Test
  void recordDemo() throws Exception {
    record("demo", List.of("--demo"), (scenario, _, _) -> scenario.join("mika"), (_, _, _) -> {});
  }

  /**
   * Records one archive and returns the tables and columns that it leaves unused.
   *
   * @param flags the flags for {@code kodama run}
   * @param last runs after everything else, in a transaction that can hold locks, because the
   *     server soon cleans up the data it leaves
   */
  private Set<String> record(
      String name, List<String> flags, ScenarioAction action, ScenarioAction last)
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
      try (Connection connection = ReleasedDataDirectories.connect(data())) {
        ArchiveDatabase database = new ArchiveDatabase(connection);
        String key = command("apikey", "create", "backend");
        String revoked = command("apikey", "create", "former");
        scenario.store("backend key", key);
        scenario.store("former key", revoked);
        action.run(scenario, services, database);
        command("apikey", "revoke", "former");
        Files.writeString(
            release.data().resolve(ReleaseArchive.SCHEMA),
            DatabaseDump.schema(connection, migrations()));
        connection.setAutoCommit(false);
        last.run(scenario, services, database);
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
        return database.unusedTablesAndColumns();
      }
    }
  }

  private KodamaProcess server(List<String> flags, ExternalServices services) throws IOException {
    List<String> all = new ArrayList<>(flags);
    all.add("--data=" + data());
    all.addAll(List.of("--db.timeout=5m", "--streams.idle-timeout=5s"));
    Path config = work.resolve("kodama.yaml");
    new ObjectMapper().writeValue(config.toFile(), services.settings(release));
    all.add("--config=" + config);
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = free.getLocalPort();
      return new KodamaProcess(
          "kodama", "embedded", work, ServerProgram.jar(JAR), port, "768m", all);
    }
  }

  /** Skips the day for which the server retries a failing outgoing webhook. */
  private static void exhaustRetries(ReleaseScenario scenario, ArchiveDatabase database) {
    await()
        .atMost(ExternalServices.TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              database.execute(
                  "UPDATE listeners SET attempts = 100, due_at = now() WHERE attempts > 0");
              JsonNode failed =
                  scenario.get("sakura", scenario.stored("failed deliveries")).requireSuccess();
              return !failed.findValues("seq").isEmpty();
            });
  }

  private Path data() {
    return work.resolve("data");
  }

  /** Runs a short command of the release, and returns what it printed. */
  private String command(String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java")));
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "--sun-misc-unsafe-memory-access=allow",
            "-jar",
            JAR.toString()));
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
      paths.forEach(path -> responses.add(recordResponse(scenario, person.username(), path)));
    }
    scenario
        .views()
        .forEach(
            (caller, paths) ->
                paths.forEach(path -> responses.add(recordResponse(scenario, caller, path))));
    return responses;
  }

  private static RecordedResponse recordResponse(
      ReleaseScenario scenario, String caller, String path) {
    Response answer = scenario.calls().get(path, scenario.token(caller));
    for (String field : VOLATILE) {
      answer.body().findParents(field).forEach(object -> ((ObjectNode) object).remove(field));
    }
    return new RecordedResponse(caller, path, answer.status(), answer.body());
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
