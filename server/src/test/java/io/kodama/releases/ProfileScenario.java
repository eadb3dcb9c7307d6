package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link ReleaseScenario} with profile details from a user, from SCIM and from LDAP,
 * and an account that two sources have deactivated. It follows {@link DirectoryScenario}.
 */
record ProfileScenario(ReleaseScenario scene, ArchiveDatabase database) {

  private static final String KEY = "manage key";
  private static final String SUSPENDED = "user with two deactivations";

  void run() {
    scene.call(
        "ken",
        "PATCH",
        "/users/me",
        Map.of("job_title", "Gardener", "department", "造園部", "phone", "+81 3 5550 0100"));
    String user = provision();
    scene.store(SUSPENDED, user);
    database.awaitRow("profiles WHERE phone_source = 'scim'");
    scene.admin("PATCH", "/users/" + user, Map.of("deactivated", true));
    scene.call(KEY, "PATCH", "/scim/v2/Users/" + user, setActive(false));
    scene.view("hana", "/directory?query=gardener", "/users/" + scene.id("ken") + "/profile");
    scene.view(
        "sakura",
        "/users/" + scene.stored("LDAP user") + "/profile",
        "/admin/users?query=seasonal");
  }

  private String provision() {
    Map<String, ?> user =
        Map.of(
            "schemas",
            List.of("urn:ietf:params:scim:schemas:core:2.0:User"),
            "userName",
            "seasonal@example.com",
            "title",
            "Florist",
            "phoneNumbers",
            List.of(Map.of("type", "work", "value", "555-0142")));
    return scene.call(KEY, "POST", "/scim/v2/Users", user).text("id");
  }

  private static Map<String, ?> setActive(boolean active) {
    return Map.of(
        "schemas",
        List.of("urn:ietf:params:scim:api:messages:2.0:PatchOp"),
        "Operations",
        List.of(Map.of("op", "replace", "path", "active", "value", active)));
  }

  /** SCIM removes only its own deactivation. */
  static void verify(UpgradedServer server) {
    assertThat(deactivationSources(server)).containsExactlyInAnyOrder("admin", "scim");
    server
        .call(KEY, "PATCH", "/scim/v2/Users/" + server.stored(SUSPENDED), setActive(true))
        .requireSuccess();
    assertThat(deactivationSources(server)).containsExactly("admin");
  }

  private static List<String> deactivationSources(UpgradedServer server) {
    return server
        .get("sakura", "/admin/users?query=seasonal")
        .requiredAt("/users/0/deactivated_by")
        .valueStream()
        .map(JsonNode::asText)
        .toList();
  }
}
