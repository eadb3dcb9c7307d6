package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.Installation;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.client.http.KodamaApi;
import io.kodama.platform.db.Sql;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Every command declares its audit actions or an exemption, and each audited one writes an entry.
 */
class AuditedCommandsIT {

  /** These need an LDAP directory or Cassandra. */
  private static final List<String> NEED_SERVICES =
      List.of("kodama ldap sync", "kodama history check");

  @TempDir private Path folder;

  private static Stream<CommandLine> leaves(CommandLine line) {
    return line.getSubcommands().isEmpty()
        ? Stream.of(line)
        : line.getSubcommands().values().stream().flatMap(AuditedCommandsIT::leaves);
  }

  private static List<String> commands(Predicate<Class<?>> filter) {
    return leaves(Main.commandLine())
        .map(CommandLine::getCommandSpec)
        .filter(spec -> filter.test(spec.userObject().getClass()))
        .map(spec -> spec.qualifiedName())
        .toList();
  }

  @Test
  void shouldDeclareEveryCommand() {
    assertThat(
            commands(
                type ->
                    type.isAnnotationPresent(Audited.class)
                        == type.isAnnotationPresent(NotAudited.class)))
        .as("commands that need either @Audited or @NotAudited")
        .isEmpty();
  }

  private static void run(Path data, String command, Object... arguments) {
    String[] words =
        Stream.of(command.split(" "), arguments, new Object[] {"--data=" + data})
            .flatMap(Arrays::stream)
            .map(String::valueOf)
            .toArray(String[]::new);
    Main.commandLine(Main.commandsFor(words)).execute(words);
  }

  @Test
  @Tag("system")
  void shouldWriteAnEntryForEveryAuditedCommand() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path restored = folder.resolve("restored");
    TestServers.initDataDirectory(data);
    try (Server server = TestServers.start(data)) {
      KodamaApi open = TestServers.api(server);
      ValidatingApiClient client = new ValidatingApiClient(URI.create(server.url()));
      String token =
          client
              .call(
                  null,
                  "POST",
                  "/server",
                  Map.of("username", "boss", "password", "staple in the rain", "name", "Team"))
              .text("access_token");
      String room = open.as(token).createChannel("sales").roomId();

      client.call(token, "POST", "/rooms/" + room + "/messages", ApiFixture.newMessage("hello"));
      String report =
          client
              .call(
                  token, "POST", "/rooms/" + room + "/messages/1/report", Map.of("reason", "spam"))
              .text("report_id");
"""
apikey create shop
apikey revoke shop
user create ann
user reset ann
user deactivate ann
user reactivate ann
user set ann --guest=true --username=Ann --email=ann@example.org
team set name=Hanami
config set mail.port=465
config unset mail
invite create boss --channel=news
group create team
group add team boss
group rooms team --add=%1$s
group remove team boss
group delete team
report close %2$s
report reopen %2$s
files move --to=s3
history move --to=cassandra
"""
          .formatted(room, report)
          .lines()
          .forEach(command -> run(data, command));
      run(
          data,
          "move --to",
          Files.writeString(folder.resolve("target.yaml"), "composition: embedded"));
      run(data, "export", folder.resolve("export.zip"));
      Path people = folder.resolve("people.csv");
      run(data, "import --dry-run --map=" + people, folder.resolve("export.zip"));
      Files.writeString(people, Files.readString(people).replace("?", ""));
      run(data, "import --map=" + people, folder.resolve("export.zip"));
      run(data, "backup", folder.resolve("backup.tar.gz"));
    }
    run(restored, "restore", folder.resolve("backup.tar.gz"));

    try (Installation installation = Installation.open(TestServers.config(restored, Map.of()))) {
      List<String> recorded =
          installation
              .stores()
              .database()
              .query(Sql.parse("SELECT operation FROM audit_log"))
              .all(row -> row.getString(1));
      assertThat(recorded).contains("POST /server");
      assertThat(commands(type -> type.isAnnotationPresent(Audited.class)))
          .filteredOn(command -> !recorded.contains(command))
          .as("audited commands that wrote no entry; run a new one in this test")
          .containsExactlyInAnyOrderElementsOf(NEED_SERVICES);
    }
  }
}
