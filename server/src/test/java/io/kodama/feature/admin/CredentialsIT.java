package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.auth.RevocationCache;
import io.kodama.core.auth.SigningKeys;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.RevokedCredentialException;
import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.TokenStore;
import io.kodama.feature.mcp.McpClientService;
import io.kodama.feature.mcp.McpTokenStore;
import io.kodama.feature.signin.password.PasswordResetStore;
import io.kodama.feature.signin.session.CredentialStore;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.TestJobs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests every kind of credential against every way in which its owner or issuer can lose access.
 */
class CredentialsIT {

  private static final String NEW_PASSWORD = "staple in the rain";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser admin = api.admin();
  private final ApiUser ann = api.registerUser();

  /** Credentials by name, each with a check of whether it still works. */
  private final Map<String, BooleanSupplier> issued = new LinkedHashMap<>();

  private final List<ApiUser> promotedUsers = new ArrayList<>(List.of(ann));

  enum Revocation {
    PASSWORD_RESET,
    PASSWORD_CHANGE,
    OWN_SIGN_OUT,
    SIGN_OUT_BY_ADMINISTRATOR,
    DEACTIVATION,
    DEACTIVATION_AND_REACTIVATION,
    REMOVAL
  }

  /** Revokes a user's credentials. The user acts from a separate session, which stays valid. */
  private void revoke(ApiUser user, Revocation how) {
    String path = "/admin/users/" + user.id();
    Map<String, String> passwords =
        Map.of("password", ApiFixture.PASSWORD, "new_password", NEW_PASSWORD);
    TestResponse reply =
        switch (how) {
          case PASSWORD_RESET -> reset(admin.post(path + "/reset").text("code"), NEW_PASSWORD);
          case PASSWORD_CHANGE -> signIn(user).put("/auth/password", passwords);
          case OWN_SIGN_OUT -> signIn(user).delete("/auth/sign-ins");
          case SIGN_OUT_BY_ADMINISTRATOR -> admin.delete(path + "/sign-ins");
          case DEACTIVATION -> admin.patch(path, Map.of("deactivated", true));
          case DEACTIVATION_AND_REACTIVATION -> {
            api.updateUser(user, "deactivated", true);
            yield admin.patch(path, Map.of("deactivated", false));
          }
          case REMOVAL -> admin.delete(path);
        };
    assertThat(reply.status()).as(reply.body()).isIn(200, 204);
  }

  private TestResponse reset(String code, String password) {
    return api.client.call(null, "POST", "/auth/reset", Map.of("code", code, "password", password));
  }

  private ApiUser signIn(ApiUser user) {
    Map<String, String> body = Map.of("username", user.username(), "password", ApiFixture.PASSWORD);
    String token = api.client.call(null, "POST", "/auth/login", body).text("access_token");
    return new ApiUser(api.client, user.userId(), user.username(), token);
  }

  private List<String> validCredentials() {
    return issued.entrySet().stream()
        .filter(one -> one.getValue().getAsBoolean())
        .map(Map.Entry::getKey)
        .toList();
  }

  private void assertAllWork() {
    assertThat(validCredentials()).containsExactlyElementsOf(issued.keySet());
  }

  private static boolean works(ApiUser person) {
    return person.get("/users/me").status() == 200;
  }

  private void token(String name, ApiUser person) {
    issued.put(name, () -> works(person));
  }

  private TestResponse mcpToken(String name, Map<String, String> caller) {
    TestResponse added =
        api.client.exchange("POST", "/api/v1/auth/assistants", Map.of("name", "Desk"), caller);
    String token = added.text("token");
    Map<String, Object> list = Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list");
    issued.put(name, () -> api.client.call(token, "POST", "/mcp", list).status() == 200);
    return added;
  }

  /** Issues a link to a file in a direct room, which a deleted user does not leave. */
  private void fileLink(String name, ApiUser user, Map<String, String> caller) {
    RoomId room = api.createDirectRoom(user, api.createUser());
    byte[] bytes = "minutes".getBytes(StandardCharsets.UTF_8);
    String file = user.post("/rooms/" + room + "/files?name=a.txt", bytes).text("file_id");
    Map<String, Object> body = Map.of("file_ids", List.of(file));
    TestResponse links = api.client.exchange("POST", "/api/v1/files/links", body, caller);
    link(name, links.fieldValues("links", "url").getFirst());
  }

  private void link(String name, String url) {
    issued.put(name, () -> api.client.headStatus(url, Map.of()) == 200);
  }

  /**
   * Issues a reset link. The check submits a common password, which is rejected as such only for a
   * valid link and does not consume it.
   */
  private void resetLink(String name, String issuer, ApiUser user) {
    String code =
        api.client.call(issuer, "POST", "/admin/users/" + user.id() + "/reset").text("code");
    issued.put(name, () -> reset(code, "password").code().equals("common_password"));
  }

  private static Map<String, String> as(ApiUser person) {
    return ValidatingApiClient.authorization(person.token());
  }

  private void issueEveryKindToAnn() {
    ApiUser byToken = api.withTokenFrom(admin.token(), ann);
    token("session", ann);
    token("token from an administrator", byToken);
    mcpToken("MCP token", as(ann));
    resetLink("reset link", admin.token(), ann);
    link("invitation", "/api/v1/invites/" + ann.post("/invites", Map.of()).text("code"));
    fileLink("file link of a session", ann, as(ann));
    fileLink("file link of a token", ann, as(byToken));
  }

  @ParameterizedTest
  @EnumSource
  void shouldRevokeAllCredentialsThatUserOwns(Revocation how) {
    issueEveryKindToAnn();
    String release2 = api.tokens.issue(ann.userId(), null, false, Duration.ofDays(30));
    token("token of release 2", new ApiUser(api.client, ann.userId(), ann.username(), release2));
    token("token from an API key", api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann));
    fileLink(
        "file link of an API key",
        ann,
        ValidatingApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, ann));
    assertAllWork();

    revoke(ann, how);

    assertThat(validCredentials()).isEmpty();
  }

  private void issueEveryKindAs(String issuer) {
    ApiUser colleague = api.createUser();
    ApiUser byToken = api.withTokenFrom(issuer, colleague);
    token("token", byToken);
    mcpToken("MCP token created with it", as(byToken));
    fileLink("file link requested with it", colleague, as(byToken));
    link(
        "invitation created with it",
        "/api/v1/invites/" + byToken.post("/invites", Map.of()).text("code"));
    resetLink("reset link", issuer, colleague);
    link("export link", api.client.call(issuer, "POST", "/admin/exports").text("url"));
    ApiUser deputy = api.createUser();
    api.updateUser(deputy, "admin", true);
    String deputyToken = api.withTokenFrom(issuer, deputy).token();
    token("token passed on by another administrator", api.withTokenFrom(deputyToken, colleague));
    assertAllWork();
    promotedUsers.add(deputy);
  }

  /** Other tests expect the fixture's administrator to be the only one. */
  @AfterEach
  void demote() {
    promotedUsers.forEach(one -> admin.patch("/admin/users/" + one.id(), Map.of("admin", false)));
  }

  @ParameterizedTest
  @EnumSource
  void shouldRevokeAllCredentialsThatAdministratorIssued(Revocation how) {
    api.updateUser(ann, "admin", true);
    issueEveryKindAs(ann.token());

    revoke(ann, how);

    assertThat(validCredentials()).isEmpty();
  }

  @Test
  void shouldRejectCredentialsIssuedByFormerAdministrator() {
    api.updateUser(ann, "admin", true);
    issueEveryKindAs(ann.token());

    api.updateUser(ann, "admin", false);

    assertThat(validCredentials()).isEmpty();
  }

  @Test
  void shouldRevokeCredentialsIssuedByApiKeyEvenIfNameIsReused() {
    String name = "shop-" + api.newUsername();
    String key = api.createApiKey(name, Right.values());
    mcpToken("MCP token created for a user", ValidatingApiClient.onBehalfOf(key, ann));
    fileLink("file link requested for a user", ann, ValidatingApiClient.onBehalfOf(key, ann));
    issueEveryKindAs(key);
    TestResponse audit = admin.get("/admin/audit?action=assistant_added&user_id=" + ann.id());
    assertThat(audit.fieldValues("entries", "application")).containsExactly(name);

    api.apiKeys.revoke(name);
    api.createApiKey(name, Right.values());
    api.revocations.refresh();

    assertThat(validCredentials()).isEmpty();
  }

  @Test
  void shouldKeepOnlyCallingCredentialAndItsDependents() {
    api.updateUser(ann, "admin", true);
    ApiUser byToken = api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann);
    token("calling token", byToken);
    fileLink("its file link", ann, as(byToken));
    token("what it issued", api.withTokenFrom(byToken.token(), api.createUser()));
    token("session", ann);
    token("other token", api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann));

    byToken.delete("/auth/sign-ins");
    assertThat(validCredentials())
        .containsExactly("calling token", "its file link", "what it issued");

    revoke(ann, Revocation.OWN_SIGN_OUT);
    assertThat(validCredentials()).isEmpty();
    assertThat(works(api.withTokenFrom(admin.token(), ann))).as("a new token").isTrue();
  }

  @Test
  void shouldNotActivateCredentialsIssuedDuringDeactivation() {
    ApiUser bot = api.createBot("read");
    token("bot token", bot);
    api.updateUser(bot, "deactivated", true);
    api.updateUser(ann, "deactivated", true);
    token("token", api.withTokenFrom(admin.token(), ann));
    resetLink("reset link", admin.token(), ann);

    api.updateUser(bot, "deactivated", false);
    api.updateUser(ann, "deactivated", false);

    assertThat(validCredentials()).isEmpty();
    assertThat(works(signIn(ann))).isTrue();
  }

  @Test
  void shouldLimitRelease2BotTokenToItsPermissionsAfterStartup() {
    ApiUser bot = api.createBot("read");
    RevocationCache started = new RevocationCache(Duration.ofHours(1), InstantSource.system());
    started.start(new TokenStore(api.database), api.users, TestJobs.manual(InstantSource.system()));
    AccessTokens tokens =
        new AccessTokens(SigningKeys.ephemeral(), started, InstantSource.system());

    Verified verified = tokens.verify(tokens.issue(bot.userId(), null, false, Duration.ofDays(1)));

    assertThat(((Verified.Valid) verified).botRights()).containsExactly(Right.READ);
  }

  @Test
  void shouldExpireMcpTokenWithTokenThatCreatedIt() {
    ApiUser byToken = api.withTokenFrom(admin.token(), ann);
    Instant latest = ApiFixture.now().plus(Duration.ofDays(30));

    TestResponse limited = mcpToken("limited", as(byToken));

    assertThat(Instant.parse(limited.text("expires_at")))
        .isBetween(latest.minus(Duration.ofHours(1)), latest);
    assertThat(mcpToken("unlimited", as(ann)).json().has("expires_at")).isFalse();
    assertAllWork();
    McpClientService later =
        new McpClientService(
            new McpTokenStore(api.database), api.revocations, _ -> true, () -> 0, () -> latest);
    assertThat(later.verify(limited.text("token"))).isEmpty();
    assertThat(later.list(ann.userId())).hasSize(1);
  }

  @Test
  void shouldListAndRevokeEachLongLivedKind() {
    issueEveryKindToAnn();
    String room = "/rooms/" + api.createGroup(ann);
    ann.post(room + "/webhooks", Map.of("name", "Builds"));
    ann.post(room + "/listeners", Map.of("url", "https://archive.example/secret"));
    String path = "/admin/users/" + ann.id() + "/credentials";

    TestResponse first = admin.get(path + "?limit=4");
    TestResponse second = admin.get(path + "?cursor=" + first.text("next_cursor"));
    List<JsonNode> all = new ArrayList<>();
    first.json().get("credentials").forEach(all::add);
    second.json().get("credentials").forEach(all::add);

    assertThat(all)
        .extracting(one -> one.get("kind").asText())
        .containsExactly(
            "outgoing_webhook",
            "incoming_webhook",
            "invitation",
            "mcp_token",
            "access_token",
            "session",
            "password_reset");
    assertThat(all.getFirst().get("name").asText()).isEqualTo("archive.example");
    assertThat(all.get(4).get("issued_by").asText()).isEqualTo(admin.id());
    ApiUser observer = signIn(ann);
    for (JsonNode one : all) {
      String id = "/" + one.get("credential_id").asText();
      assertThat(admin.delete("/admin/users/" + admin.id() + "/credentials" + id).status())
          .isEqualTo(404);
      assertThat(admin.delete(path + id).status()).isEqualTo(204);
      assertThat(admin.delete(path + id).status()).isEqualTo(404);
    }
    assertThat(validCredentials()).isEmpty();
    assertThat(observer.get(room + "/webhooks").json().get("webhooks")).isEmpty();
    assertThat(observer.get(room + "/listeners").json().get("listeners")).isEmpty();
    assertThat(admin.get(path).fieldValues("credentials", "kind")).containsExactly("session");
  }

  @Test
  void shouldAuditTokensExceptShortLivedOnesOfAnApiKey() {
    Map<String, Object> shortLived = Map.of("user_ids", List.of(ann.id()), "expires_in", 600);
    api.client.call(ApiFixture.CONFIGURED_KEY, "POST", "/admin/tokens", shortLived);
    admin.post("/admin/tokens", shortLived);
    api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann);

    JsonNode entries =
        admin.get("/admin/audit?action=token_issued&user_id=" + ann.id()).json().get("entries");

    assertThat(entries).hasSize(2);
    assertThat(entries.at("/0/application").asText()).isEqualTo("configured");
    assertThat(entries.at("/1/user_id").asText()).isEqualTo(admin.id());
  }

  /**
   * Another server learns of a revocation up to a second later, and accepts the token until then.
   */
  @Test
  void shouldNotExchangeRevokedCredentialForNewOne() {
    long session =
        Long.parseLong(ann.get("/auth/sign-ins").fieldValues("sign_ins", "sign_in_id").get(0));
    List<Credential> stolen =
        List.of(
            Credential.ofSession(ann.userId(), session),
            Credential.NONE.withOwner(new Credential.Holder(ann.userId(), 0, 7)));
    CredentialStore credentials = new CredentialStore(api.database);
    PasswordResetStore resets = new PasswordResetStore(api.database);
    Instant now = ApiFixture.now();

    revoke(ann, Revocation.SIGN_OUT_BY_ADMINISTRATOR);

    for (Credential credential : stolen) {
      Actor thief = new Actor(ann.userId(), null, "", credential);
      assertThatThrownBy(
              () -> resets.add(ann.userId(), new TokenHash("h"), now.plusSeconds(60), thief, now))
          .isInstanceOf(RevokedCredentialException.class);
      assertThatThrownBy(() -> credentials.revokeAll(ann.userId(), credential, thief, now))
          .isInstanceOf(RevokedCredentialException.class);
    }
    assertThat(credentials.list(ann.userId(), null, 10, now).items()).isEmpty();
  }
}
