package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.client.http.KodamaApi;
import io.kodama.feature.scim.ScimClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the group command and SCIM with a whole server under a base path. */
@Tag("system")
class GroupCommandIT {

  private static final String KEY = "a-key-that-is-long-enough-for-a-test";
  private static final String PASSWORD = "staple in the rain";

  @TempDir private Path folder;

  /** Runs a subcommand and returns its output. */
  private String group(int expectedStatus, String... words) {
    StringWriter output = new StringWriter();
    List<String> all = new ArrayList<>(List.of(words));
    all.addFirst("group");
    all.add("--data=" + folder);
    int status =
        Main.commandLine(Main.commandsFor("group"))
            .setOut(new PrintWriter(output))
            .setErr(new PrintWriter(output))
            .execute(all.toArray(String[]::new));
    assertThat(status).as(output.toString()).isEqualTo(expectedStatus);
    return output.toString();
  }

  @Test
  void shouldManageGroupsOfRunningServer() throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server server =
        Server.start(
            TestServers.config(folder, Map.of("api-key", KEY, "http.base-path", "/chat")))) {
      KodamaApi open = TestServers.api(server);
      var boss = open.register("boss", PASSWORD, null);
      KodamaApi ann = open.as(open.register("ann", PASSWORD, null).accessToken());
      String room = open.as(boss.accessToken()).createChannel("sales").roomId();

      group(0, "create", "sales", "--name=営業");
      group(3, "create", "Sales");
      assertThat(Main.commandLine().execute("user", "create", "sales", "--data=" + folder))
          .isEqualTo(1);
      assertThat(group(1, "create", "ann")).contains("A user is named ann");
      assertThat(group(1, "add", "sales", "boss", "nobody")).contains("no user named nobody");
      assertThat(group(1, "rooms", "sales", "--add=7")).contains("not the ID of a channel");
      group(0, "add", "sales", "ann");
      assertThat(group(0, "members", "sales")).isEqualTo("ann\n");
      assertThat(group(0, "rooms", "sales", "--add=" + room)).isEqualTo(room + "\n");
      await().until(() -> ann.rooms(null, null).rooms().size() == 1);
      group(0, "remove", "sales", "ann");
      await().until(() -> ann.rooms(null, null).rooms().isEmpty());

      ScimClient scim = new ScimClient(URI.create(server.url()).resolve("/chat"), KEY);
      String id = scim.create("/Groups", "{'displayName': 'Staff'}");
      assertThat(scim.get("/Groups/" + id).body()).contains("/chat/scim/v2/Groups/" + id);
      assertThat(scim.send("DELETE", "/Users/" + boss.user().userId(), "").text("detail"))
          .contains("last administrator");
      assertThat(group(1, "add", "staff", "ann")).contains("A directory manages");
      group(0, "delete", "staff");
      assertThat(group(0, "list")).isEqualTo("sales\tlocal\t0\t営業\n");
    }
  }
}
