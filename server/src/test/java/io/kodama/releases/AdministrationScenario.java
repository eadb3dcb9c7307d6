package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.uploads.TestClamd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The part of a {@link ReleaseScenario} with runtime settings, permissions, account changes,
 * scanned files and usage statistics. It needs the SMTP server.
 */
record AdministrationScenario(ReleaseScenario scene, ExternalServices services) {

  private static final String PROVIDER_SESSION = "session-of-helper";

  void run(Path scannerFolder) throws IOException {
    scene.signUpUnlisted("helper");
    scene.admin("PATCH", "/users/" + scene.id("helper"), Map.of("user_manager", true));
    String lobby = scene.room("helper", "channel", "lobby");
    scene.store("default channel", lobby);
    accountChanges();
    providerSession();
    scannedFile(lobby, scannerFolder);

    Map<String, ?> key = Map.of("name", "temporary", "expires_in", 90 * 86_400);
    scene.store("expiring key", scene.admin("POST", "/api-keys", key).text("key"));
    voteAfterReset(lobby);
    repeatedExports(lobby);
    scene.view("helper", "/users/me", "/users/me/email");
    scene.view("sakura", "/admin/api-keys");
  }

  private void accountChanges() {
    scene.call("helper", "PATCH", "/users/me", Map.of("username", "helpdesk"));
    scene.call(
        "helper",
        "PUT",
        "/users/me/email",
        Map.of("email", "helpdesk@example.com", "password", AccountScenario.PASSWORD));
    scene.store("verification code", services.awaitEmail(Pattern.compile("verify=([\\w-]+)")));
  }

  private void providerSession() {
    String subject = "subject-of-helper";
    scene.admin(
        "POST",
        "/users/" + scene.id("helper") + "/identities",
        Map.of("provider_id", "company", "subject", subject));
    String identity = services.identity(scene.calls(), subject, Map.of("sid", PROVIDER_SESSION));
    scene.store(
        "provider session",
        scene
            .calls()
            .call("POST", "/auth/identity", null, Map.of("identity", identity))
            .text("access_token"));
  }

  private void scannedFile(String room, Path folder) throws IOException {
    try (TestClamd scanner = new TestClamd(folder, true)) {
      configure(Map.of("uploads.clamd", scanner.tcpAddress()));
      String file =
          scene
              .upload("helper", "POST", "/rooms/" + room + "/files?name=clean.bin", new byte[] {1})
              .text("file_id");
      scene.post("helper", room, Map.of("file_ids", List.of(file)));
      scene.view("helper", "/files/" + file);
      configure(Collections.singletonMap("uploads.clamd", null));
    }
  }

  /** The audit log names the issuer of the token, and only counts the eleventh export. */
  private void repeatedExports(String room) {
    String token =
        scene
            .admin("POST", "/tokens", Map.of("user_ids", List.of(scene.id("voter"))))
            .body()
            .at("/tokens/0/access_token")
            .asText();
    for (int i = 0; i < 11; i++) {
      scene.calls().get("/rooms/" + room + "/export", token).requireSuccess();
    }
    scene.view("sakura", "/admin/audit?user_id=" + scene.id("voter"));
  }

  /** A password reset gives the account a new scope for anonymous votes. */
  private void voteAfterReset(String room) {
    scene.signUpUnlisted("voter");
    String code = scene.admin("POST", "/users/" + scene.id("voter") + "/reset", null).text("code");
    Map<String, ?> reset = Map.of("code", code, "password", "remembered at last");
    scene.store(
        "voter", scene.calls().call("POST", "/auth/reset", null, reset).text("access_token"));
    scene.call("voter", "POST", "/rooms/" + room + "/join", null);
    Map<String, ?> poll = Map.of("options", List.of("Yes", "No"), "anonymous", true);
    String message = scene.post("helper", room, Map.of("content", "Satisfied?", "poll", poll));
    scene.call("voter", "PUT", message + "/vote", Map.of("options", List.of(1)));
    scene.view("voter", message);
  }

  /** Call it after the other scenarios, which the settings would restrict. */
  void settings() {
    scene.admin(
        "PUT", "/default-channels", Map.of("room_ids", List.of(scene.stored("default channel"))));
    scene.admin(
        "PATCH", "/settings", Map.of("audit_retention_days", 36_500, "offline_storage", false));
    configure(
        Map.of(
            "permissions.export-rooms", "admins",
            "sign-in.min-password-length", "12",
            "openid.partner.issuer", "https://partner.invalid",
            "openid.partner.client-id", "kodama",
            "openid.partner.client-secret", "not a real secret"));
    scene.admin("GET", "/usage", null); // Records today's statistics.
    scene.view("sakura", "/admin/default-channels");
  }

  private void configure(Map<String, ?> values) {
    scene.admin("PATCH", "/config", Map.of("values", values));
  }

  static void verify(UpgradedServer server) {
    server.get("expiring key", "/admin/settings");
    server.get("helper", "/admin/users");
    assertThat(server.get("sakura", "/admin/config").get("settings"))
        .noneMatch(setting -> setting.has("problem"))
        .filteredOn(setting -> setting.path("is_set").asBoolean())
        .map(setting -> setting.get("key").asText())
        .contains("openid.partner.client-secret");
    String lobby = "/rooms/" + server.stored("default channel");
    assertThat(server.call("helper", "GET", lobby + "/export", null).code())
        .isEqualTo("not_allowed");

    assertThat(server.call("hana", "PATCH", "/users/me", Map.of("username", "helper")).status())
        .as("a former username stays reserved")
        .isEqualTo(409);
    Map<String, ?> code = Map.of("code", server.stored("verification code"));
    assertThat(server.call("helper", "POST", "/users/me/email/verify", code).text("email"))
        .isEqualTo("helpdesk@example.com");

    server.get("provider session", "/users/me");
    server.services().logOut(server.calls(), PROVIDER_SESSION);
    assertThat(server.call("provider session", "GET", "/users/me", null).status()).isEqualTo(401);
  }
}
