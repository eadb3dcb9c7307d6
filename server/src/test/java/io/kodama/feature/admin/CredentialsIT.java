package io.kodama.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiClient;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.auth.AccessTokens.Verified;
import io.kodama.core.auth.Revocations;
import io.kodama.core.auth.SigningKeys;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.RevokedCredentialException;
import io.kodama.core.store.Right;
import io.kodama.core.store.TokenHash;
import io.kodama.core.user.TokenStore;
import io.kodama.feature.mcp.AssistantStore;
import io.kodama.feature.mcp.Assistants;
import io.kodama.feature.signin.password.ResetStore;
import io.kodama.feature.signin.session.CredentialStore;
import io.kodama.model.RoomId;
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
  private final Person admin = api.admin();
  private final Person ann = api.registered();

  /** Credentials by name, each with a check of whether it still works. */
  private final Map<String, BooleanSupplier> issued = new LinkedHashMap<>();

  private final List<Person> deputies = new ArrayList<>(List.of(ann));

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
  private void revoke(Person user, Revocation how) {
    String path = "/admin/users/" + user.id();
    Map<String, String> passwords =
        Map.of("password", ApiFixture.PASSWORD, "new_password", NEW_PASSWORD);
    Reply reply =
        switch (how) {
          case PASSWORD_RESET -> reset(admin.post(path + "/reset").text("code"), NEW_PASSWORD);
          case PASSWORD_CHANGE -> signIn(user).put("/auth/password", passwords);
          case OWN_SIGN_OUT -> signIn(user).delete("/auth/sign-ins");
          case SIGN_OUT_BY_ADMINISTRATOR -> admin.delete(path + "/sign-ins");
          case DEACTIVATION -> admin.patch(path, Map.of("deactivated", true));
          case DEACTIVATION_AND_REACTIVATION -> {
            api.change(user, "deactivated", true);
            yield admin.patch(path, Map.of("deactivated", false));
          }
          case REMOVAL -> admin.delete(path);
        };
    assertThat(reply.status()).as(reply.body()).isIn(200, 204);
  }

  private Reply reset(String code, String password) {
    return api.client.call(null, "POST", "/auth/reset", Map.of("code", code, "password", password));
  }

  private Person signIn(Person user) {
    Map<String, String> body = Map.of("username", user.username(), "password", ApiFixture.PASSWORD);
    String token = api.client.call(null, "POST", "/auth/login", body).text("access_token");
    return new Person(api.client, user.userId(), user.username(), token);
  }

  private List<String> working() {
    return issued.entrySet().stream()
        .filter(one -> one.getValue().getAsBoolean())
        .map(Map.Entry::getKey)
        .toList();
  }

  private void assertAllWork() {
    assertThat(working()).containsExactlyElementsOf(issued.keySet());
  }

  private static boolean works(Person person) {
    return person.get("/users/me").status() == 200;
  }

  private void token(String name, Person person) {
    issued.put(name, () -> works(person));
  }

  private Reply mcpToken(String name, Map<String, String> caller) {
    Reply added =
        api.client.exchange("POST", "/api/v1/auth/assistants", Map.of("name", "Desk"), caller);
    String token = added.text("token");
    Map<String, Object> list = Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list");
    issued.put(name, () -> api.client.call(token, "POST", "/mcp", list).status() == 200);
    return added;
  }

  /** Issues a link to a file in a direct room, which a deleted user does not leave. */
  private void fileLink(String name, Person user, Map<String, String> caller) {
    RoomId room = api.direct(user, api.person());
    byte[] bytes = "minutes".getBytes(StandardCharsets.UTF_8);
    String file = user.post("/rooms/" + room + "/files?name=a.txt", bytes).text("file_id");
    Map<String, Object> body = Map.of("file_ids", List.of(file));
    Reply links = api.client.exchange("POST", "/api/v1/files/links", body, caller);
    link(name, links.each("links", "url").getFirst());
  }

  private void link(String name, String url) {
    issued.put(name, () -> api.client.status(url, Map.of()) == 200);
  }

  /**
   * Issues a reset link. The check submits a common password, which is rejected as such only for a
   * valid link and does not consume it.
   */
  private void resetLink(String name, String issuer, Person user) {
    String code =
        api.client.call(issuer, "POST", "/admin/users/" + user.id() + "/reset").text("code");
    issued.put(name, () -> reset(code, "password").code().equals("common_password"));
  }

  private static Map<String, String> as(Person person) {
    return ApiClient.authorization(person.token());
  }

  private void issueEveryKindToAnn() {
    Person byToken = api.withTokenFrom(admin.token(), ann);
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
  void shouldRevokeEverythingThatAUserOwns(Revocation how) {
    issueEveryKindToAnn();
    String release2 = api.tokens.issue(ann.userId(), null, false, Duration.ofDays(30));
    token("token of release 2", new Person(api.client, ann.userId(), ann.username(), release2));
    token("token from an API key", api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann));
    fileLink("file link of an API key", ann, ApiClient.onBehalfOf(ApiFixture.CONFIGURED_KEY, ann));
    assertAllWork();

    revoke(ann, how);

    assertThat(working()).isEmpty();
  }

  private void issueEveryKindAs(String issuer) {
    Person colleague = api.person();
    Person byToken = api.withTokenFrom(issuer, colleague);
    token("token", byToken);
    mcpToken("MCP token created with it", as(byToken));
    fileLink("file link requested with it", colleague, as(byToken));
    link(
        "invitation created with it",
        "/api/v1/invites/" + byToken.post("/invites", Map.of()).text("code"));
    resetLink("reset link", issuer, colleague);
    link("export link", api.client.call(issuer, "POST", "/admin/exports").text("url"));
    Person deputy = api.person();
    api.change(deputy, "admin", true);
    String deputyToken = api.withTokenFrom(issuer, deputy).token();
    token("token passed on by another administrator", api.withTokenFrom(deputyToken, colleague));
    assertAllWork();
    deputies.add(deputy);
  }

  /** Other tests expect the fixture's administrator to be the only one. */
  @AfterEach
  void demote() {
    deputies.forEach(one -> admin.patch("/admin/users/" + one.id(), Map.of("admin", false)));
  }

  @ParameterizedTest
  @EnumSource
  void shouldRevokeEverythingThatAnAdministratorIssued(Revocation how) {
    api.change(ann, "admin", true);
    issueEveryKindAs(ann.token());

    revoke(ann, how);

    assertThat(working()).isEmpty();
  }

  @Test
  void shouldRejectWhatAFormerAdministratorIssued() {
    api.change(ann, "admin", true);
    issueEveryKindAs(ann.token());

    api.change(ann, "admin", false);

    assertThat(working()).isEmpty();
  }

  @Test
  void shouldRevokeEverythingThatAnApiKeyIssuedEvenIfItsNameIsReused() {
    String name = "shop-" + api.newName();
    String key = api.apiKey(name, Right.values());
    mcpToken("MCP token created for a user", ApiClient.onBehalfOf(key, ann));
    fileLink("file link requested for a user", ann, ApiClient.onBehalfOf(key, ann));
    issueEveryKindAs(key);
    Reply audit = admin.get("/admin/audit?action=assistant_added&user_id=" + ann.id());
    assertThat(audit.each("entries", "application")).containsExactly(name);

    api.apiKeys.revoke(name);
    api.apiKey(name, Right.values());
    api.revocations.refresh();

    assertThat(working()).isEmpty();
  }

  @Test
  void shouldKeepOnlyTheCallersOwnCredentialAndWhatItIssued() {
    api.change(ann, "admin", true);
    Person byToken = api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann);
    token("calling token", byToken);
    fileLink("its file link", ann, as(byToken));
    token("what it issued", api.withTokenFrom(byToken.token(), api.person()));
    token("session", ann);
    token("other token", api.withTokenFrom(ApiFixture.CONFIGURED_KEY, ann));

    byToken.delete("/auth/sign-ins");
    assertThat(working()).containsExactly("calling token", "its file link", "what it issued");

    revoke(ann, Revocation.OWN_SIGN_OUT);
    assertThat(working()).isEmpty();
    assertThat(works(api.withTokenFrom(admin.token(), ann))).as("a new token").isTrue();
  }

  @Test
  void shouldNotActivateWhatWasIssuedForADeactivatedUser() {
    Person bot = api.newBot("read");
    token("bot token", bot);
    api.change(bot, "deactivated", true);
    api.change(ann, "deactivated", true);
    token("token", api.withTokenFrom(admin.token(), ann));
    resetLink("reset link", admin.token(), ann);

    api.change(bot, "deactivated", false);
    api.change(ann, "deactivated", false);

    assertThat(working()).isEmpty();
    assertThat(works(signIn(ann))).isTrue();
  }

  @Test
  void shouldLimitABotsTokenFromRelease2ToItsRightsAfterAStart() {
    Person bot = api.newBot("read");
    try (Revocations started = new Revocations(Duration.ofHours(1), InstantSource.system())) {
      started.start(new TokenStore(api.database), api.users);
      AccessTokens tokens =
          new AccessTokens(SigningKeys.ephemeral(), started, InstantSource.system());

      Verified verified =
          tokens.verify(tokens.issue(bot.userId(), null, false, Duration.ofDays(1)));

      assertThat(((Verified.Valid) verified).botRights()).containsExactly(Right.READ);
    }
  }

  @Test
  void shouldExpireAnMcpTokenWithTheIssuedTokenThatCreatedIt() {
    Person byToken = api.withTokenFrom(admin.token(), ann);
    Instant latest = ApiFixture.now().plus(Duration.ofDays(30));

    Reply limited = mcpToken("limited", as(byToken));

    assertThat(Instant.parse(limited.text("expires_at")))
        .isBetween(latest.minus(Duration.ofHours(1)), latest);
    assertThat(mcpToken("unlimited", as(ann)).json().has("expires_at")).isFalse();
    assertAllWork();
    Assistants later =
        new Assistants(new AssistantStore(api.database), api.revocations, () -> 0, () -> latest);
    assertThat(later.verify(limited.text("token"))).isEmpty();
    assertThat(later.list(ann.userId())).hasSize(1);
  }

  @Test
  void shouldListAndRevokeEachLongLivedKind() {
    issueEveryKindToAnn();
    String room = "/rooms/" + api.group(ann);
    ann.post(room + "/webhooks", Map.of("name", "Builds"));
    ann.post(room + "/listeners", Map.of("url", "https://archive.example/secret"));
    String path = "/admin/users/" + ann.id() + "/credentials";

    Reply first = admin.get(path + "?limit=4");
    Reply second = admin.get(path + "?cursor=" + first.text("next_cursor"));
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
    Person observer = signIn(ann);
    for (JsonNode one : all) {
      String id = "/" + one.get("credential_id").asText();
      assertThat(admin.delete("/admin/users/" + admin.id() + "/credentials" + id).status())
          .isEqualTo(404);
      assertThat(admin.delete(path + id).status()).isEqualTo(204);
      assertThat(admin.delete(path + id).status()).isEqualTo(404);
    }
    assertThat(working()).isEmpty();
    assertThat(observer.get(room + "/webhooks").json().get("webhooks")).isEmpty();
    assertThat(observer.get(room + "/listeners").json().get("listeners")).isEmpty();
    assertThat(admin.get(path).each("credentials", "kind")).containsExactly("session");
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
  void shouldNotExchangeARevokedCredentialForANewOne() {
    long session = Long.parseLong(ann.get("/auth/sign-ins").each("sign_ins", "sign_in_id").get(0));
    List<Credential> stolen =
        List.of(
            Credential.ofSession(ann.userId(), session),
            Credential.NONE.withOwner(new Credential.Holder(ann.userId(), 0, 7)));
    CredentialStore credentials = new CredentialStore(api.database);
    ResetStore resets = new ResetStore(api.database);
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
