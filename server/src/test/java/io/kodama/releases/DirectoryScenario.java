package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.unboundid.ldap.sdk.LDAPException;
import java.util.List;
import java.util.Map;

/** The part of a {@link ReleaseScenario} with guests, user groups, SCIM and LDAP. */
record DirectoryScenario(
    ReleaseScenario scene, ExternalServices services, ArchiveDatabase database) {

  private static final String SCIM_SCHEMA = "urn:ietf:params:scim:schemas:core:2.0:";

  void run() throws LDAPException {
    String room = scene.room("sakura", "group", "Partners");
    scene.store("group room", room);
    guests(room);
    groups(room);
    scim();
    ldap();
    scene.view("sakura", "/admin/groups");
  }

  private void guests(String room) {
    scene.signUpUnlisted("partner");
    scene.admin(
        "PATCH",
        "/users/" + scene.id("partner"),
        Map.of("guest", true, "expires_at", "2099-01-01T00:00:00Z"));
    scene.call(
        "sakura",
        "PUT",
        "/rooms/" + room + "/members/" + scene.id("partner"),
        Map.of("role", "member"));
    scene.view("partner", "/users/me", "/users/" + scene.id("sakura"), "/users?query=hana");
    Map<String, ?> invitation =
        Map.of("room_ids", List.of(room), "guest", true, "guest_expires_in", 86_400);
    String code = scene.call("sakura", "POST", "/invites", invitation).text("code");
    scene.store("guest invitation", code);
    scene.view("sakura", "/invites/" + code);
  }

  private void groups(String room) {
    Map<String, ?> group = Map.of("handle", "designers", "name", "デザイン", "room_ids", List.of(room));
    String members =
        "/groups/" + scene.admin("POST", "/groups", group).text("group_id") + "/members";
    scene.admin("PUT", members + "/" + scene.id("ken"), null);
    scene.store("group membership", "/admin" + members + "/" + scene.id("ken"));
    database.awaitRow("room_members WHERE via_group");
    scene.post("sakura", room, Map.of("content", "Welcome, @designers"));
    String identity =
        services.identity(
            scene.calls(), AccountScenario.SUBJECT, Map.of("groups", List.of("research")));
    scene
        .calls()
        .call("POST", "/auth/identity", null, Map.of("identity", identity))
        .requireSuccess();
    scene.view("hana", members, "/users/me/groups");
  }

  private void scim() {
    String user = provision("aoi");
    String deleted = "/scim/v2/Users/" + provision("retired");
    scene.call("manage key", "DELETE", deleted, null);
    scene.call(
        "manage key",
        "POST",
        "/scim/v2/Groups",
        Map.of(
            "schemas",
            List.of(SCIM_SCHEMA + "Group"),
            "displayName",
            "Sales",
            "externalId",
            "idp-sales",
            "members",
            List.of(Map.of("value", user))));
    scene.store("SCIM user", user);
    scene.view(
        "manage key",
        "/scim/v2/Users",
        "/scim/v2/Users?filter=externalId%20eq%20%22idp-aoi%22",
        "/scim/v2/Groups");
  }

  private String provision(String name) {
    Map<String, ?> user =
        Map.of(
            "schemas",
            List.of(SCIM_SCHEMA + "User"),
            "userName",
            name + "@example.com",
            "externalId",
            "idp-" + name,
            "name",
            Map.of("givenName", name, "familyName", "森"),
            "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User",
            Map.of("department", "Sales"));
    return scene.call("manage key", "POST", "/scim/v2/Users", user).text("id");
  }

  /** Leaves a user, an administrator with a fallback password, and a suspended user. */
  private void ldap() throws LDAPException {
    services.directory().addUser("absent");
    sync(scene.calls(), scene.token("sakura"), true);
    sync(scene.calls(), scene.token("sakura"), false);
    services.directory().remove("absent");
    sync(scene.calls(), scene.token("sakura"), false);
    scene.store("LDAP user", signIn(scene.calls(), "noriko"));
    scene.admin("PATCH", "/users/" + signIn(scene.calls(), "operator"), Map.of("admin", true));
    scene.store("LDAP administrator", signIn(scene.calls(), "operator"));
  }

  /** Returns the user's ID. */
  private static String signIn(PlainApiClient calls, String username) {
    Map<String, ?> body = Map.of("username", username, "password", AccountScenario.PASSWORD);
    return calls
        .call("POST", "/auth/login", null, body)
        .requireSuccess()
        .at("/user/user_id")
        .asText();
  }

  /** Runs an LDAP sync and returns its report. */
  private static JsonNode sync(PlainApiClient calls, String token, boolean dryRun) {
    calls.call("POST", "/admin/ldap/sync", token, Map.of("dry_run", dryRun)).requireSuccess();
    JsonNode report =
        await()
            .atMost(ExternalServices.TIMEOUT)
            .until(
                () -> calls.get("/admin/ldap", token).requireSuccess(),
                status -> !status.path("running").asBoolean())
            .get(dryRun ? "last_dry_run" : "last_sync");
    assertThat(report.path("state").asText()).as("%s", report).isEqualTo("done");
    return report;
  }

  static void verify(UpgradedServer server) throws LDAPException {
    Map<String, ?> guest =
        Map.of(
            "username",
            "new-guest",
            "password",
            AccountScenario.PASSWORD,
            "invite",
            server.stored("guest invitation"));
    String guestId = server.signIn("/auth/register", guest).get("user_id").asText();
    assertThat(server.get("sakura", "/users/" + guestId).path("guest").asBoolean()).isTrue();

    server.call("sakura", "DELETE", server.stored("group membership"), null).requireSuccess();
    await()
        .atMost(ExternalServices.TIMEOUT)
        .until(
            () ->
                server.call("ken", "GET", "/rooms/" + server.stored("group room"), null).status()
                    == 404);

    String identity =
        server
            .services()
            .identity(
                server.calls(),
                "subject-of-aoi",
                Map.of("email", "aoi@example.com", "email_verified", true));
    assertThat(
            server.signIn("/auth/identity", Map.of("identity", identity)).get("user_id").asText())
        .isEqualTo(server.stored("SCIM user"));
    verifyLdap(server);
  }

  private static void verifyLdap(UpgradedServer server) throws LDAPException {
    FakeDirectory directory = server.services().directory();
    assertThat(server.get("sakura", "/admin/ldap").at("/last_sync/users/deactivated").asInt())
        .isOne();
    assertThat(signIn(server.calls(), "noriko")).isEqualTo(server.stored("LDAP user"));
    directory.addUser("absent");
    JsonNode report = sync(server.calls(), server.token("sakura"), false);
    assertThat(report.at("/users/reactivated").asInt()).isOne();
    assertThat(report.findValuesAsText("created")).containsOnly("0");

    // The fallback password works only in an outage, and without a local administrator.
    String localAdmin = "/admin/users/" + server.get("sakura", "/users/me").get("user_id").asText();
    server.call("manage key", "PATCH", localAdmin, Map.of("admin", false)).requireSuccess();
    directory.setAvailable(false);
    assertThat(signIn(server.calls(), "operator")).isEqualTo(server.stored("LDAP administrator"));
    directory.setAvailable(true);
    server.call("manage key", "PATCH", localAdmin, Map.of("admin", true)).requireSuccess();
  }
}
