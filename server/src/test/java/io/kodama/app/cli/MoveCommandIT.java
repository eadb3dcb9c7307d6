package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.Session;
import io.kodama.core.store.postgres.TargetDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.local.KodamaProcess;
import io.kodama.local.PostgresServer;
import io.kodama.local.ServerProgram;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.TestRoles;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests migrating from an embedded server to a cluster's database. */
@Tag("system")
@Requires(Program.POSTGRESQL)
class MoveCommandIT {

  @TempDir private Path folder;

  private String move(Path data, Path to, String... flags) {
    StringWriter output = new StringWriter();
    CommandLine line = Main.commandLine(Main.commandsFor("move"));
    line.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
    line.execute(
        Stream.concat(Stream.of("move", "--to=" + to, "--data=" + data), Stream.of(flags))
            .toArray(String[]::new));
    return output.toString();
  }

  @Test
  void shouldMigrateWhileRunningAndAgainAfterStop() throws Exception {
    DbConfig database = TestPostgres.emptyDatabase();
    Path files = folder.resolve("shared");
    Path keys = folder.resolve("cluster/keys.json");
    Path cluster =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            composition: cluster
            db: {url: "%s", user: %s, password: %s}
            redis: {url: "redis://127.0.0.1:1"}
            rabbit: {urls: "amqp://127.0.0.1:1"}
            files: {dir: %s}
            auth: {key-file: %s}
            """
                .formatted(database.url(), database.user(), database.password(), files, keys));
    Path data = Files.createDirectory(folder.resolve("data"));
    try (Server server = TestServers.start(data)) {
      KodamaApi open = TestServers.api(server);
      Session ann = open.register("ann", "staple in the rain", null);
      String room = open.as(ann.accessToken()).createGroup("Notes", List.of()).roomId();
      Path photo = Files.writeString(folder.resolve("photo.txt"), "all bytes of it");
      String file = open.as(ann.accessToken()).files().send(room, "photo.txt", photo).fileId();

      assertThat(move(data, cluster)).contains("1 files, 1 new", "is still running");

      assertThat(TargetDatabase.usernames(database)).containsExactly("ann");
      assertThat(files.resolve(folderOf(file)).resolve(file)).hasContent("all bytes of it");
      assertThat(keys).hasSameTextualContentAs(data.resolve("keys.json"));
      open.register("bob", "staple in the rain", null);
    }

    assertThat(move(data, cluster)).contains("The migration is complete");
    assertThat(TargetDatabase.usernames(database)).containsExactly("ann", "bob");

    TargetDatabase.insertMessage(database);
    assertThat(move(data, cluster)).contains("has been written to since the last migration");
  }

  @Test
  void shouldMigrateAsDatabaseOwnerWithDocumentedRoles() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path password = Files.writeString(folder.resolve("password"), "sesame");
    try (PostgresServer postgres = PostgresServer.temporary(folder.resolve("postgres"))) {
      postgres.start();
      TestRoles.create(postgres, password, password);
      Path cluster =
          Files.writeString(
              folder.resolve("cluster.yaml"),
              """
              composition: cluster
              db: {url: "%s", user: %s}
              redis: {url: "redis://127.0.0.1:1"}
              rabbit: {urls: "amqp://127.0.0.1:1"}
              auth: {key-file: %s}
              """
                  .formatted(postgres.jdbcUrl(), TestRoles.SERVERS, folder.resolve("keys.json")));
      DbConfig servers =
          new DbConfig(postgres.jdbcUrl(), TestRoles.SERVERS, "sesame", 2, Duration.ofSeconds(10));
      String refusal = "the database user chat does not own the cluster's schema";
      try (Server server = TestServers.start(data)) {
        KodamaApi open = TestServers.api(server);
        open.register("ann", "staple in the rain", null);

        assertThat(move(data, cluster)).as("without a schema").contains(refusal, "KODAMA_DB_USER");
        assertThat(move(data, cluster, "--db.user=" + TestRoles.OWNER))
            .contains("is still running");
        assertThat(TargetDatabase.usernames(servers)).containsExactly("ann");

        open.register("bob", "staple in the rain", null);
        assertThat(move(data, cluster)).as("with a schema").contains(refusal);
      }

      assertThat(moveAsOwnerFromEnvironment(data, cluster, password))
          .contains("The migration is complete");
      assertThat(TargetDatabase.usernames(servers)).containsExactly("ann", "bob");
    }
  }

  private static String moveAsOwnerFromEnvironment(Path data, Path to, Path password)
      throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(KodamaProcess.javaCommand(ServerProgram.underTest(), "move", List.of()));
    command.command().addAll(List.of("move", "--to=" + to, "--data=" + data));
    command.environment().put("KODAMA_DB_USER", TestRoles.OWNER);
    command.environment().put("KODAMA_DB_PASSWORD_FILE", password.toString());
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  /** Returns the directory of a file, which is named after the low byte of its ID. */
  private static String folderOf(String file) {
    return "%02x".formatted(Long.parseLong(file) & 0xff);
  }
}
