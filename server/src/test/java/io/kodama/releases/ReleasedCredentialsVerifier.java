package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.releases.PlainApiClient.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Uses the long-lived credentials that a release issued, and continues its unfinished work. Valid
 * credentials must still work, and revoked ones must stay revoked.
 *
 * @param tokens returns the access token of a username
 */
record ReleasedCredentialsVerifier(
    PlainApiClient calls,
    ReleaseArchive archive,
    ExternalServices counterparts,
    UnaryOperator<String> tokens) {

  void run() throws Exception {
    signInWithTwoFactors();
    signInWithPasskey();
    signInWithIdentities();
    useInvitations();
    useResetCode();
    useApiKeys();
    useExternalIds();
    useWebhooks();
    useBot();
    useMcpTokens();
    finishUpload();
    repeatImport();
    readHold();
    search();
  }

  private String stored(String name) {
    return Objects.requireNonNull(archive.kept().get(name), name);
  }

  private Response open(String path, @Nullable Map<String, ?> body) {
    return calls.call("POST", path, null, body);
  }

  private Response get(String username, String path) {
    return calls.get(path, tokens.apply(username));
  }

  private static void assertSignedIn(Response session, String username) {
    assertThat(session.requireSuccess().at("/user/username").textValue()).isEqualTo(username);
  }

  private void signInWithTwoFactors() {
    String totp = new AuthenticatorApp(stored("totp secret")).code(Instant.now(), 1);
    for (String code : List.of(totp, stored("recovery code"))) {
      Response first =
          open("/auth/login", Map.of("username", "careful", "password", AccountScenario.PASSWORD));
      assertThat(first.body().has("access_token")).as("the password alone").isFalse();
      Map<String, ?> second = Map.of("ticket", first.body().get("ticket").asText(), "code", code);
      assertSignedIn(open("/auth/second-step/sign-in", second), "careful");
    }
  }

  private void signInWithPasskey() {
    Response asked = open("/auth/passkeys/options", null);
    String credential =
        FakeAuthenticator.restore(stored("passkey"))
            .signAssertion(asked.text("options"), ExternalServices.PUBLIC_URL);
    Map<String, ?> body = Map.of("ticket", asked.text("ticket"), "credential", credential);
    assertSignedIn(open("/auth/passkeys/sign-in", body), "sakura");
  }

  private void signInWithIdentities() {
    Map.of(AccountScenario.SUBJECT, "hana", AccountScenario.EXPECTED_SUBJECT, "ken")
        .forEach(
            (subject, username) -> {
              String identity = counterparts.identity(calls, subject);
              assertSignedIn(open("/auth/identity", Map.of("identity", identity)), username);
            });
  }

  private Response register(String username, String invitation) {
    return open(
        "/auth/register",
        Map.of("username", username, "password", AccountScenario.PASSWORD, "invite", invitation));
  }

  private void useInvitations() {
    String token = register("by-link", stored("invitation")).text("access_token");
    calls.get("/rooms/" + stored("room"), token).requireSuccess();
    assertSignedIn(register("by-member", stored("member's invitation")), "by-member");
    assertSignedIn(register("by-email", stored("emailed invitation")), "by-email");
    assertSignedIn(register("by-queue", counterparts.awaitInvitation()), "by-queue");
    assertThat(register("too-late", stored("revoked invitation")).body().path("code").asText())
        .isEqualTo("invite_invalid");
  }

  private void useResetCode() {
    Map<String, ?> reset = Map.of("code", stored("reset code"), "password", "remembered at last");
    assertSignedIn(open("/auth/reset", reset), "forgetful");
    Map<String, ?> refresh = Map.of("refresh_token", stored("deactivated user's refresh token"));
    assertThat(open("/auth/refresh", refresh).status()).isIn(401, 403);
  }

  /** Each key has one permission, and must be able to do only what that permission allows. */
  private void useApiKeys() {
    String room = "/rooms/" + stored("external room") + "/messages";
    Map<String, String> asUser = Map.of("Kodama-User", stored("external user"));
    for (String permission : List.of("read", "write", "manage")) {
      String key = stored(permission + " key");
      Map<String, ?> user = Map.of("users", List.of(Map.of("username", "made-by-" + permission)));
      byte[] message =
          PlainApiClient.json(Map.of("client_id", UUID.randomUUID(), "content", permission));
      Map<String, Response> responses =
          Map.of(
              "read", calls.send("GET", room, key, null, asUser),
              "write", calls.send("POST", room, key, message, asUser),
              "manage", calls.call("POST", "/admin/users", key, user));
      responses.forEach(
          (needed, answer) ->
              assertThat(answer.status() / 100 == 2 ? 200 : answer.status())
                  .as("a key with %s where %s is needed: %s", permission, needed, answer.body())
                  .isEqualTo(needed.equals(permission) ? 200 : 403));
    }
  }

  private void useExternalIds() {
    String key = archive.apiKey();
    Response users = calls.call("POST", "/admin/users", key, IntegrationScenario.EXTERNAL_USER);
    assertThat(users.requireSuccess().at("/users/0/user_id").asText())
        .isEqualTo(stored("external user"));
    Map<String, ?> room = IntegrationScenario.externalRoom(stored("external user"));
    assertThat(
            calls
                .call("POST", "/admin/rooms", key, room)
                .requireSuccess()
                .at("/rooms/0/room_id")
                .asText())
        .isEqualTo(stored("external room"));
  }

  private void useWebhooks() {
    String messages = "/rooms/" + stored("integration room") + "/messages";
    Map<String, ?> alert = Map.of("text", "Disk again", "username", "Grafana");
    open(stored("incoming webhook"), alert).requireSuccess();
    List<String> senders =
        get("hana", messages)
            .requireSuccess()
            .get("messages")
            .valueStream()
            .filter(message -> message.get("content").asText().startsWith("Disk"))
            .map(message -> message.get("user_id").asText())
            .toList();
    assertThat(senders).hasSize(2).containsOnly(senders.getFirst());
    assertThat(open(stored("deleted incoming webhook"), alert).status()).isEqualTo(404);

    Map<String, ?> message = Map.of("client_id", UUID.randomUUID(), "content", "delivered later");
    calls.call("POST", messages, tokens.apply("hana"), message).requireSuccess();
    counterparts.awaitSigned("/events", stored("outgoing webhook secret"), "delivered later");
  }

  private void useBot() {
    String room = "/rooms/" + stored("integration room");
    Map<String, ?> message = Map.of("client_id", UUID.randomUUID(), "content", "Deployed");
    calls.call("POST", room + "/messages", stored("bot token"), message).requireSuccess();
    assertThat(calls.get(room, stored("replaced bot token")).status()).isEqualTo(401);

    Map<String, ?> command = Map.of("name", "deploy", "text", "version-9");
    calls.call("POST", room + "/commands", tokens.apply("hana"), command).requireSuccess();
    counterparts.awaitSigned("/bot", stored("bot secret"), "version-9");
    calls.call("POST", stored("button"), tokens.apply("hana"), null).requireSuccess();
    counterparts.awaitSigned("/bot", stored("bot secret"), "approve");
  }

  private void useMcpTokens() {
    JsonNode tools = calls.mcp(stored("MCP token"), "tools/list", Map.of()).requireSuccess();
    assertThat(tools.at("/result/tools")).isNotEmpty();
    assertThat(calls.mcp(stored("revoked MCP token"), "tools/list", Map.of()).status())
        .isEqualTo(401);
  }

  private void finishUpload() {
    byte[] rest = "world".getBytes(StandardCharsets.UTF_8);
    Map<String, String> tus =
        Map.of(
            "Tus-Resumable", "1.0.0",
            "Upload-Offset", "6",
            "Content-Type", "application/offset+octet-stream");
    calls.send("PATCH", stored("upload"), tokens.apply("hana"), rest, tus).requireSuccess();
    String file = get("hana", stored("upload")).text("file_id");
    assertThat(get("hana", "/files/" + file).bytes()).asString().isEqualTo("hello world");
  }

  private void repeatImport() throws IOException {
    String messages = "/rooms/" + stored("imported room") + "/messages";
    JsonNode before = get("ken", messages).requireSuccess().get("messages");
    IntegrationScenario.runImport(calls, tokens.apply("sakura"));
    assertThat(get("ken", messages).requireSuccess().get("messages")).isEqualTo(before);
    assertThat(get("ken", "/channels?query=Imported").requireSuccess().get("channels")).hasSize(1);
  }

  private void readHold() throws IOException {
    Response zip = get("sakura", "/admin/holds/" + stored("hold") + "/archive");
    StringBuilder contents = new StringBuilder();
    try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(zip.bytes()))) {
      while (entries.getNextEntry() != null) {
        contents.append(new String(entries.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    assertThat(contents).contains("original wording", "later wording", "signed");
  }

  /** The archive has no search index; the server builds one from the database. */
  private void search() {
    await()
        .atMost(ExternalServices.TIMEOUT)
        .until(() -> get("ken", "/search?q=blueprint").body().path("messages").size() == 1);
  }
}
