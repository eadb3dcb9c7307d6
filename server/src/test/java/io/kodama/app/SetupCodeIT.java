package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.app.demo.DemoScript;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.testing.TestSettings;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who can create the first administrator, and who can register after that. */
@Tag("system")
class SetupCodeIT {

  private static final Map<String, String> PROXIED = Map.of("X-Forwarded-For", "203.0.113.7");
  private static final Map<String, String> LOCAL = Map.of();

  @TempDir private Path folder;

  private static TestResponse call(
      Server server, Map<String, String> headers, String method, String path, Object body) {
    return new ValidatingApiClient(URI.create(server.url()))
        .exchange(method, "/api/v1" + path, body, headers);
  }

  private static TestResponse post(Server server, String path, Object body) {
    return call(server, PROXIED, "POST", path, body);
  }

  private static Map<String, String> account(String username) {
    return Map.of("username", username, "password", "staple in the rain");
  }

  private static Map<String, String> withCode(Map<String, String> body, String code) {
    Map<String, String> all = new HashMap<>(body);
    all.put("setup_code", code);
    return all;
  }

  private static Map<String, String> bearer(TestResponse session) {
    assertThat(session.status()).as(session.body()).isEqualTo(201);
    return ValidatingApiClient.authorization(session.text("access_token"));
  }

  private static void assertNeedsCode(TestResponse response) {
    assertThat(response.status()).as(response.body()).isEqualTo(403);
    assertThat(response.text("reason")).isEqualTo("setup_code");
  }

  private static void assertAdministrator(Server server, TestResponse session) {
    assertThat(call(server, bearer(session), "GET", "/admin/settings", null).status())
        .isEqualTo(200);
  }

  @Test
  void shouldAcceptCodeOfAnyStartOnceAndThenRequireInvitation() throws Exception {
    String earlier;
    try (Server server = TestServers.start(folder, TestServers.DEFAULT_REGISTRATION)) {
      earlier = server.issueSetupCode().orElseThrow();
    }
    try (Server server = TestServers.start(folder, TestServers.DEFAULT_REGISTRATION)) {
      String code = server.issueSetupCode().orElseThrow();
      assertThat(call(server, PROXIED, "GET", "/server", null).body()).contains("setup_code");
      assertThat(call(server, LOCAL, "GET", "/server", null).body()).doesNotContain("setup_code");
      for (String path : List.of("/server", "/auth/register")) {
        assertNeedsCode(post(server, path, account("eve")));
        assertNeedsCode(post(server, path, withCode(account("eve"), "wrong")));
        assertNeedsCode(call(server, LOCAL, "POST", path, withCode(account("eve"), "")));
        assertNeedsCode(
            call(server, Map.of("Origin", "https://evil.example"), "POST", path, account("eve")));
      }

      assertAdministrator(
          server, post(server, "/auth/register", withCode(account("ann"), earlier)));

      assertThat(server.issueSetupCode()).isEmpty();
      assertNeedsCode(post(server, "/auth/register", withCode(account("eve"), code)));
      assertThat(post(server, "/server", withCode(account("eve"), code)).code())
          .isEqualTo("already_set_up");
      assertThat(call(server, LOCAL, "POST", "/auth/register", account("eve")).code())
          .isEqualTo("registration_closed");
    }
  }

  @Test
  void shouldRequireCodeForPasskeyEvenWithOpenRegistration() throws Exception {
    try (Server server = TestServers.start(folder, Map.of("team.registration", "open"))) {
      String code = server.issueSetupCode().orElseThrow();
      Map<String, String> user = Map.of("username", "ann");
      assertNeedsCode(post(server, "/auth/register", account("eve")));
      assertNeedsCode(post(server, "/auth/passkeys/account/new", user));
      TestResponse challenge = post(server, "/auth/passkeys/account/new", withCode(user, code));
      Map<String, String> passkey =
          Map.of(
              "ticket",
              challenge.text("ticket"),
              "credential",
              new FakeAuthenticator().createCredential(challenge.text("options"), server.url()));

      assertNeedsCode(post(server, "/auth/passkeys/account", passkey));
      assertAdministrator(server, post(server, "/auth/passkeys/account", withCode(passkey, code)));
    }
  }

  @Test
  void shouldRequireCodeForSingleSignOnAndPublishNoGroups(@TempDir Path configuration)
      throws Exception {
    try (FakeIdentityProvider provider = new FakeIdentityProvider();
        Server server = startWith(provider, configuration.resolve("kodama.yaml"))) {
      String path = "/auth/identity/account";
      Map<String, String> ann = identity(server, provider, "ann");
      assertNeedsCode(post(server, path, ann));

      TestResponse session =
          post(server, path, withCode(ann, server.issueSetupCode().orElseThrow()));

      assertAdministrator(server, session);
      assertThat(
              call(server, bearer(session), "GET", "/users/me/groups", null).json().get("groups"))
          .isEmpty();
      assertThat(post(server, path, identity(server, provider, "eve")).code())
          .isEqualTo("registration_closed");
    }
  }

  /** Identity providers can be declared in a file, but not as flags. */
  private Server startWith(FakeIdentityProvider provider, Path file) throws Exception {
    OpenIdProviderConfig client = provider.config("company", List.of(), Map.of());
    Files.writeString(
        file,
        "openid: {company: {issuer: '%s', client-id: '%s', client-secret: '%s'}}"
            .formatted(client.issuer(), client.clientId(), client.clientSecret()));
    Map<String, String> flags = TestSettings.with(TestServers.DEFAULT_REGISTRATION);
    flags.put("data.dir", TestServers.initDataDirectory(folder).toString());
    flags.put("http.host", "127.0.0.1");
    flags.put("http.port", "0");
    return Server.start(SettingsCatalog.sources().file(file).flags(flags).load());
  }

  private static Map<String, String> identity(
      Server server, FakeIdentityProvider provider, String name) {
    TestResponse flow = post(server, "/auth/providers/company", "");
    Map<String, String> callback =
        new HashMap<>(
            provider.signIn(
                flow.text("url"), token -> token.subject(name).claim("groups", List.of("board"))));
    callback.put("ticket", flow.text("ticket"));
    String identity = post(server, "/auth/providers/company/identity", callback).text("identity");
    return Map.of("identity", identity, "username", name);
  }

  @Test
  void shouldRequireNewCodeAfterDemoAccountsAreDeactivated() throws Exception {
    TestServers.initDataDirectory(folder);
    String beforeDemo;
    try (Server demo = Server.startForDemo(TestServers.config(folder, Map.of()))) {
      beforeDemo = demo.issueSetupCode().orElseThrow();
      demo.demo().orElseThrow().seed(DemoScript.STUDIO);
    }
    try (Server server = TestServers.start(folder)) {
      String code = server.issueSetupCode().orElseThrow();

      assertNeedsCode(post(server, "/auth/register", account("eve")));
      assertNeedsCode(post(server, "/server", withCode(account("eve"), beforeDemo)));
      assertAdministrator(server, post(server, "/server", withCode(account("boss"), code)));
    }
  }

  @Test
  void shouldAcceptApiKeyInsteadOfCode() throws Exception {
    String key = "the key of an embedding application";
    try (Server server = TestServers.start(folder, Map.of("api-key", key))) {
      Map<String, String> headers = new HashMap<>(PROXIED);
      headers.putAll(ValidatingApiClient.authorization(key));

      Map<String, String> account = new HashMap<>(account("ann"));
      account.put("email", "ann@a.example");

      assertAdministrator(server, call(server, headers, "POST", "/server", account));
      assertThat(post(server, "/auth/login", account("ann@a.example")).status()).isEqualTo(200);
    }
  }
}
