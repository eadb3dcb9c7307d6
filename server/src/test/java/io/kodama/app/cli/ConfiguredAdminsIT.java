package io.kodama.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.api.model.NewUsers;
import io.kodama.api.model.NewUsersUsersInner;
import io.kodama.api.model.PersonChange;
import io.kodama.app.Server;
import io.kodama.app.TestAdmin;
import io.kodama.app.TestServers;
import io.kodama.client.http.KodamaApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts a server with {@code auth.admins} while the listed names change hands. */
@Tag("system")
class ConfiguredAdminsIT {

  private static final String PASSWORD = "staple in the rain";
  private static final String KEY = "the key of an application that creates accounts";
  private static final Map<String, String> LISTED =
      Map.of(
          "api-key",
          KEY,
          "auth.admins",
          "Early,early,leaver,stranger,renamed,customer,by-command,by-admin");

  @TempDir private Path folder;

  @Test
  void shouldPromoteNoAccountThatTookAListedName() throws Exception {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path config = Files.writeString(folder.resolve("kodama.yaml"), "data.dir: " + data);
    String root;
    String leaver;
    try (Server server = TestServers.start(data)) {
      KodamaApi api = TestServers.api(server);
      root = api.register("root", PASSWORD, null).accessToken();
      api.register("early", PASSWORD, null);
      leaver = api.register("leaver", PASSWORD, null).user().userId();
    }

    try (Server server = TestServers.start(data, LISTED)) {
      assertThat(admins(config)).contains("early", "leaver");
      KodamaApi api = TestServers.api(server);
      TestAdmin admin = TestAdmin.at(server, root);
      admin.call(
          client -> {
            client.removePerson(leaver, "keep");
            return true;
          });
      api.register("leaver", PASSWORD, null);
      api.register("stranger", PASSWORD, null);
      api.register("member", PASSWORD, null);
      createUser(TestAdmin.at(server, KEY), "customer", "customer@kodama.example");
      createUser(admin, "by-admin", "admin@kodama.example");
      CommandResult.of(config, "user", "create", "by-command").success();
    }

    // Like an API server that has not received the list yet.
    try (Server server = TestServers.start(data, Map.of("auth.admins", "root"))) {
      KodamaApi api = TestServers.api(server);
      String member = api.login("member", PASSWORD).user().userId();
      TestAdmin.at(server, root)
          .call(client -> client.changePerson(member, new PersonChange().username("renamed")));
    }

    try (Server _ = TestServers.start(data, LISTED)) {
      assertThat(admins(config))
          .contains("early", "by-command", "by-admin")
          .doesNotContain("leaver", "stranger", "renamed", "customer");
    }
  }

  private static void createUser(TestAdmin admin, String username, String email) {
    var user = new NewUsersUsersInner().username(username).email(email);
    admin.call(client -> client.createUsers(new NewUsers().addUsersItem(user)));
  }

  private static String admins(Path config) {
    return CommandResult.of(config, "user", "list", "--role=admin").success();
  }
}
