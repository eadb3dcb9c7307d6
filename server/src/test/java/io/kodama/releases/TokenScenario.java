package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.PlainApiClient.Response;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link ReleaseScenario} with issued tokens, revocations, QR sign-in codes and
 * signed links.
 */
record TokenScenario(ReleaseScenario scene) {

  void run() {
    issuedTokens();
    signOutElsewhere();
    scene.store(
        "QR code",
        scene
            .call("ken", "POST", "/auth/qr-code", Map.of("password", scene.user("ken").password()))
            .text("code"));
    links();
  }

  private void issuedTokens() {
    issue("revoked token", "sakura", "Ren.Ito");
    String credentials = "/users/" + scene.id("Ren.Ito") + "/credentials";
    for (JsonNode credential : scene.admin("GET", credentials, null).body().get("credentials")) {
      if (credential.get("kind").asText().equals("access_token")) {
        scene.admin("DELETE", credentials + "/" + credential.get("credential_id").asText(), null);
      }
    }
    issue("token from an administrator", "sakura", "Ren.Ito");
    issue("token from a key", "manage key", "Ren.Ito");
    issue("token from a revoked key", "former key", "Ren.Ito");
    scene.store(
        "expiring MCP token",
        scene
            .call("token from a key", "POST", "/auth/assistants", Map.of("name", "Kiosk"))
            .text("token"));
    scene.view("sakura", "/admin" + credentials);
  }

  private void issue(String name, String issuer, String username) {
    Map<String, ?> body =
        Map.of("user_ids", List.of(scene.id(username)), "expires_in", 30 * 86_400);
    scene.store(
        name,
        scene
            .call(issuer, "POST", "/admin/tokens", body)
            .body()
            .requiredAt("/tokens/0/access_token")
            .asText());
  }

  /** Starts a new credential epoch, which spares only the user's current session. */
  private void signOutElsewhere() {
    scene.signUpUnlisted("wary");
    issue("token of an earlier epoch", "manage key", "wary");
    scene.call("wary", "DELETE", "/auth/sign-ins", null);
  }

  private void links() {
    String room = scene.stored("room");
    String file =
        scene
            .upload(
                "ken",
                "POST",
                "/rooms/" + room + "/files?name=linked.txt",
                "linked".getBytes(StandardCharsets.UTF_8))
            .text("file_id");
    scene.post("ken", room, Map.of("file_ids", List.of(file)));
    JsonNode links =
        scene
            .call("token from a key", "POST", "/files/links", Map.of("file_ids", List.of(file)))
            .body();
    scene.storeLink("file link", PlainApiClient.path(links.at("/links/0/url").asText()), file);

    Response finished = scene.admin("POST", "/exports", null);
    scene.get("sakura", PlainApiClient.path(finished.text("url")));
    scene.view("sakura", "/admin/exports/" + finished.text("export_id"));
    Response unused = scene.admin("POST", "/exports", null);
    scene.storeLink(
        "export link",
        PlainApiClient.path(unused.text("url")),
        "export-" + unused.text("export_id"));
  }

  static void verify(UpgradedServer server) throws SQLException {
    for (String token : List.of("token from an administrator", "token from a key", "wary")) {
      assertThat(server.call(token, "GET", "/users/me", null).status()).as(token).isEqualTo(200);
    }
    for (String token :
        List.of("revoked token", "token from a revoked key", "token of an earlier epoch")) {
      assertThat(server.call(token, "GET", "/users/me", null).status()).as(token).isEqualTo(401);
    }
    PlainApiClient calls = server.calls();
    assertThat(
            calls
                .mcp(server.stored("expiring MCP token"), "tools/list", Map.of())
                .requireSuccess()
                .at("/result/tools"))
        .isNotEmpty();
    assertThat(
            server
                .signIn("/auth/qr-code/sign-in", Map.of("code", server.stored("QR code")))
                .get("username")
                .asText())
        .isEqualTo("ken");
    assertThat(
            server
                .calls()
                .call(
                    "POST",
                    "/auth/reset",
                    null,
                    Map.of(
                        "code",
                        server.stored("emailed reset code"),
                        "password",
                        "remembered at last"))
                .status())
        .isEqualTo(200);
    assertThat(calls.call("GET", server.link("file link"), null, null).bytes())
        .asString()
        .isEqualTo("linked");
    assertThat(
            calls
                .call("GET", server.link("export link"), null, null)
                .requireSuccess()
                .path("content_type")
                .asText())
        .isEqualTo("application/zip");
  }
}
