package io.kodama.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.kodama.app.SettingsCatalog;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.Caller;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.vertx.core.buffer.Buffer;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests changing and testing email and single sign-on through the API. */
class RuntimeSettingsIT {
  private final ApiFixture api = ApiFixture.shared();
  private final ValidatingApiClient server =
      api.serveWith(options -> options.config.keySet().removeIf(key -> key.startsWith("mail.")));

  @AfterEach
  void reset() {
    api.resetConfig();
  }

  private TestResponse call(String method, String path, Map<String, ?> body) {
    return server.call(api.admin().token(), method, path, body);
  }

  private TestResponse save(Map<String, String> values) {
    return call("PATCH", "/admin/config", Map.of("values", values));
  }

  @Test
  void shouldSaveAtomicallyAndNeverRevealOrRedirectASecret() {
    assertThat(save(Map.of("mail.port", "25", "mail.host", "127.0.0.1")).text("detail"))
        .startsWith("mail.from:");
    assertThat(api.runtimeSettings().current().stored()).isEmpty();
    assertThat(server.call(null, "GET", "/server").json().path("email").asBoolean()).isFalse();

    TestResponse saved =
        save(
            Map.of(
                "mail.host",
                "127.0.0.1",
                "mail.from",
                "a@chat.example",
                "mail.password",
                "hunter2"));
    assertThat(saved.status()).isEqualTo(200);
    assertThat(server.call(null, "GET", "/server").json().path("email").asBoolean()).isTrue();
    assertThat(
            List.of(saved.body(), api.admin().get("/admin/audit?action=settings_changed").body()))
        .allSatisfy(
            body ->
                assertThat(body)
                    .contains("mail.password", "a@chat.example")
                    .doesNotContain("hunter2"));
    assertThat(save(Map.of("mail.port", "25")).text("detail"))
        .startsWith("mail.password: enter it again");
  }

  @Test
  void shouldTestUnsavedEmailSettings() {
    ServerSetup setup = new ServerSetup(0, "127.0.0.1", "smtp");
    setup.setServerStartupTimeout(ApiFixture.TIMEOUT.toMillis());
    GreenMail smtp = new GreenMail(setup);
    smtp.start();
    try {
      smtp.setUser("a@chat.example", "chat", "hunter2");
      Map<String, String> values =
          Map.of(
              "mail.host",
              "127.0.0.1",
              "mail.port",
              "" + smtp.getSmtp().getPort(),
              "mail.security",
              "none",
              "mail.from",
              "a@chat.example",
              "mail.username",
              "chat",
              "mail.password",
              "hunter2");
      TestResponse report = testEmail(values);
      assertThat(lastStep(report)).startsWith("send true");
      assertThat(report.json().findValuesAsText("warning"))
          .as("only the missing encryption")
          .containsExactly("false", "true", "false", "false");
      assertThat(smtp.getReceivedMessages()).hasSize(1);
      assertThat(api.runtimeSettings().current().stored()).isEmpty();

      save(values);
      assertThat(lastStep(testEmail(Map.of("mail.password", "wrong"))))
          .startsWith("credentials false");
      for (String security : List.of("starttls", "tls")) {
        assertThat(lastStep(testEmail(Map.of("mail.security", security, "mail.password", "other"))))
            .startsWith("tls false");
      }
      assertThat(testEmail(Map.of("mail.host", "localhost")).status()).isEqualTo(422);
    } finally {
      smtp.stop();
    }
    assertThat(lastStep(testEmail(Map.of()))).startsWith("connect false").contains("refused");
  }

  private TestResponse testEmail(Map<String, String> values) {
    return call("POST", "/admin/email/test", Map.of("values", values, "to", "ann@chat.example"));
  }

  private String testSso(Map<String, String> values) {
    return lastStep(
        call("POST", "/admin/sso/test", Map.of("provider", "stored", "values", values)));
  }

  private static String lastStep(TestResponse report) {
    assertThat(report.status()).as(report.body()).isEqualTo(200);
    JsonNode step = report.json().get("steps").valueStream().toList().getLast();
    return step.get("name").asText() + " " + step.get("ok") + " " + step.get("detail");
  }

  @Test
  void shouldTestAddAndRemoveAnIdentityProvider() {
    try (FakeIdentityProvider provider = new FakeIdentityProvider()) {
      String issuer = provider.config("stored", List.of(), Map.of()).issuer();
      Map<String, String> values =
          Map.of(
              "openid.stored.issuer",
              issuer,
              "openid.stored.client-id",
              FakeIdentityProvider.CLIENT,
              "openid.stored.client-secret",
              FakeIdentityProvider.SECRET);
      Map<String, String> moved =
          Map.of(
              "openid.stored.issuer",
              issuer + "/other",
              "openid.stored.client-id",
              "x",
              "openid.stored.client-secret",
              "x");
      assertThat(testSso(values)).startsWith("credentials true");
      assertThat(testSso(moved)).startsWith("discovery false").contains("HTTP 404");
      save(values);
      assertThat(testSso(Map.of("openid.stored.client-secret", "wrong")))
          .startsWith("credentials false");

      TestResponse flow = server.call(null, "POST", "/auth/providers/stored", "");
      Map<String, String> callback =
          new HashMap<>(
              provider.signIn(flow.text("url"), claims -> claims.subject(api.newUsername())));
      callback.put("ticket", flow.text("ticket"));
      String identity =
          server.call(null, "POST", "/auth/providers/stored/identity", callback).text("identity");
      TestResponse session =
          server.call(
              null,
              "POST",
              "/auth/identity/account",
              Map.of("identity", identity, "username", api.newUsername()));
      assertThat(session.status()).isEqualTo(201);
      assertThat(save(moved).text("detail")).contains("accounts are linked");

      api.resetConfig();
      assertThat(server.call(null, "POST", "/auth/providers/stored", "").status()).isEqualTo(404);
      assertThat(save(moved).status()).isEqualTo(422);
      assertThat(save(values).status()).isEqualTo(200);
      provider.setIssuer(issuer + "/real");
      assertThat(testSso(Map.of())).contains("different issuer");
    }
    assertThat(testSso(Map.of())).contains("refused");
  }

  @Test
  void shouldValidateAgainAfterAConcurrentChange() {
    api.configure("ldap.base-dn", "dc=example");
    RuntimeSettings node =
        new RuntimeSettings(SettingsCatalog.sources().load(), api.database, InstantSource.system());
    node.guard((_, _, _) -> api.resetConfig());
    ApiRequest request =
        new ApiRequest(
            Caller.ANONYMOUS,
            "127.0.0.1",
            "",
            "",
            Map.of(),
            Map.of(),
            Buffer.buffer(),
            _ -> null,
            null);

    assertThatThrownBy(() -> node.update(Map.of("ldap.url", "ldap://dc.example"), request))
        .hasMessageContaining("ldap.base-dn: required");
    assertThat(node.current().stored()).isEmpty();
  }
}
