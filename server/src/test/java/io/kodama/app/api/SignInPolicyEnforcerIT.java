package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.Right;
import io.kodama.feature.mcp.TestOAuthClient;
import io.kodama.feature.signin.policy.SignInPolicyEnforcer;
import io.kodama.feature.signin.policy.SignInPolicySettings;
import io.kodama.feature.signin.policy.SignInPolicyStore;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the sign-in policy on existing sessions and the tokens that derive from them. */
class SignInPolicyEnforcerIT extends SignInPolicyScenario {

  private final ChangeSignal accountChanges = new ChangeSignal();
  private Duration elapsed = Duration.ZERO;
  private final SignInPolicyEnforcer enforcer =
      new SignInPolicyEnforcer(
          new SignInPolicyStore(api.database),
          api.runtimeSettings().supplier(SignInPolicySettings.GROUP),
          accountChanges,
          () -> ApiFixture.now().plus(elapsed));
  private final Map<String, Supplier<TestResponse>> credentials = new LinkedHashMap<>();

  /** Watches a token, and an MCP token that it creates. */
  private void watch(String name, ApiUser user) {
    credentials.put(name, () -> user.get("/users/me"));
    String token = user.post("/auth/assistants", Map.of("name", name)).text("token");
    credentials.put(
        name + " MCP",
        () ->
            api.client.call(
                token, "POST", "/mcp", Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/list")));
  }

  private void assertValid(String... names) {
    enforcer.runOnce();
    api.revocations.refresh();
    assertThat(credentials.keySet())
        .filteredOn(name -> credentials.get(name).get().status() == 200)
        .containsExactlyElementsOf(
            Stream.of(names).flatMap(name -> Stream.of(name, name + " MCP")).toList());
  }

  private static void execute(String sql) {
    api.database.autocommit(
        "change stored sign-ins",
        connection -> {
          try (var statement = connection.createStatement()) {
            return statement.execute(sql);
          }
        });
  }

  @Test
  void shouldRevokeWhatDerivesFromAPassword() {
    ApiUser sso = bySso(with("admin", ann));
    ApiUser guest = with("guest", api.registerUser());
    watch("password", ann);
    watch("issued by password", api.withTokenFrom(ann.token(), api.registerUser()));
    watch("sso", sso);
    watch("issued by sso", api.withTokenFrom(sso.token(), api.registerUser()));
    watch("application", api.withTokenFrom(key.token(), ann));

    TestOAuthClient assistant = new TestOAuthClient(api.client.base(), "none");
    TestResponse byPassword = assistant.connect(ann, "read");
    TestResponse bySso = assistant.connect(sso, "read");

    policy("sso-only", true);

    assertValid("sso", "issued by sso", "application");
    assertThat(assistant.refresh(byPassword).text("error")).isEqualTo("invalid_grant");
    assertThat(assistant.refresh(bySso).status()).isEqualTo(200);
    assertThat(guest.get("/users/me").status()).isEqualTo(200);
    assertThat(key.get("/admin/audit").body()).contains("sign_in_ended", "sign-in-policy");
  }

  @Test
  void shouldTreatAnUnknownMethodAsAPassword() {
    watch("session", bySso(ann));
    watch(
        "application", api.withTokenFrom(api.createApiKey(api.newUsername(), Right.values()), ann));
    for (String table : List.of("refresh_families", "assistant_tokens", "issued_tokens")) {
      execute("UPDATE " + table + " SET sign_in_method = NULL, authenticated_at = NULL");
    }
    policy("max-session-age", "1h");
    assertValid("session", "application");

    policy("require-two-factor", "everyone");

    assertValid("application");
  }

  @Test
  void shouldFollowARoleChange() {
    watch("password", session(login(ann)));
    addPasskey(ann);
    watch("enrolled", ann);
    policy("require-two-factor", "admins");
    assertValid("password", "enrolled");

    with("user_manager", ann);
    accountChanges.signal();

    assertValid("enrolled");
  }

  @Test
  void shouldCountTheAgeFromTheOriginalSignIn() {
    TestResponse old = login(ann);
    execute("UPDATE refresh_families SET authenticated_at = now() - interval '10 hours'");
    watch("old", ann);
    watch("phone", session(post("/auth/qr-code/sign-in", qrCode(ann))));
    watch("new", session(login(ann)));
    policy("max-session-age", "9h");
    assertThat(refresh(old).status()).isEqualTo(401);
    policy("max-session-age", "12h");
    assertValid("old", "phone", "new");

    elapsed = Duration.ofHours(3);

    assertValid("new");
  }
}
