package io.kodama.feature.signin;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.AuditScenario;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import io.kodama.platform.config.TeamOverrides;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls the audited operations of this feature. */
final class SignInAuditScenario extends AuditScenario {

  private static final Map<String, String> PASSWORD = Map.of("password", ApiFixture.PASSWORD);

  @Override
  protected void run() {
    useSessions();
    useTwoFactor();
    usePasskeys();
    useSingleSignOn();
  }

  private TestResponse login(ApiUser user) {
    return post(
        "/auth/login", Map.of("username", user.username(), "password", ApiFixture.PASSWORD));
  }

  private static Map<String, String> refreshToken(TestResponse session) {
    return Map.of("refresh_token", session.text("refresh_token"));
  }

  private String newSession(ApiUser user) {
    login(user);
    return user.get("/auth/sign-ins").fieldValues("sign_ins", "sign_in_id").getFirst();
  }

  private void useSessions() {
    post("/auth/register", Map.of("username", api.newUsername(), "password", ApiFixture.PASSWORD));
    ApiUser user = api.registerUser();
    String account = "/admin/users/" + user.id();
    user.post("/auth/logout", refreshToken(login(user)));
    Map<String, String> reused = refreshToken(login(user));
    post("/auth/refresh", refreshToken(post("/auth/refresh", reused)));
    post("/auth/refresh", reused);
    Map<String, String> code = Map.of("code", user.post("/auth/qr-code", PASSWORD).text("code"));
    post("/auth/qr-code/sign-in", code);
    post("/auth/qr-code/account", code);
    user.delete("/auth/sign-ins/" + newSession(user));
    admin.delete(account + "/sign-ins/" + newSession(user));
    admin.delete(account + "/credentials/" + newSession(user));
    user.delete("/auth/sign-ins");
    user.put(
        "/auth/password",
        Map.of("password", ApiFixture.PASSWORD, "new_password", "staple in the rain"));
    admin.delete(account + "/sign-ins");
    post(
        "/auth/reset",
        Map.of(
            "code", admin.post(account + "/reset").text("code"), "password", ApiFixture.PASSWORD));
  }

  private ApiUser userWithTwoFactor() {
    ApiUser user = api.registerUser();
    TestResponse setup = user.post("/auth/two-factor", PASSWORD);
    String code = new AuthenticatorApp(setup.text("secret")).code(ApiFixture.now(), 1);
    TestResponse enabled =
        user.put("/auth/two-factor", Map.of("ticket", setup.text("ticket"), "code", code));
    post(
        "/auth/two-factor/sign-in",
        Map.of(
            "ticket",
            login(user).text("ticket"),
            "code",
            enabled.json().at("/recovery_codes/0").asText()));
    return user;
  }

  private void enrollAtSignIn() {
    ApiUser withApp = api.registerUser();
    ApiUser withPasskey = api.registerUser();
    var strict =
        api.serveWith(options -> options.config.put("sign-in.require-two-factor", "everyone"));
    TestEnrollment.withApp(strict, TestEnrollment.login(strict, withApp.username()));
    FakeAuthenticator key = new FakeAuthenticator();
    TestEnrollment.withPasskey(strict, TestEnrollment.login(strict, withPasskey.username()), key);

    String link = admin.post("/admin/users/" + withPasskey.id() + "/reset").text("code");
    TestResponse reset =
        strict.call(
            null, "POST", "/auth/reset", Map.of("code", link, "password", ApiFixture.PASSWORD));
    TestResponse challenge = strict.call(null, "POST", "/auth/passkeys/options", "");
    strict.call(
        null,
        "POST",
        "/auth/passkeys/sign-in",
        Map.of(
            "ticket",
            challenge.text("ticket"),
            "credential",
            key.signAssertion(challenge.text("options"), strict.base().toString()),
            "reset_ticket",
            reset.text("ticket")));
  }

  private void useTwoFactor() {
    enrollAtSignIn();
    userWithTwoFactor().post("/auth/two-factor/end", PASSWORD);
    admin.delete("/admin/users/" + userWithTwoFactor().id() + "/two-factor");
  }

  private Map<String, String> answer(TestResponse challenge, BinaryOperator<String> authenticator) {
    return Map.of(
        "ticket",
        challenge.text("ticket"),
        "credential",
        authenticator.apply(challenge.text("options"), api.client.base().toString()));
  }

  private void usePasskeys() {
    ApiUser user = api.registerUser();
    FakeAuthenticator key = new FakeAuthenticator();
    user.post(
        "/auth/passkeys", answer(user.post("/auth/passkeys/new", PASSWORD), key::createCredential));
    post("/auth/passkeys/sign-in", answer(post("/auth/passkeys/options", ""), key::signAssertion));
    user.delete(
        "/auth/passkeys/"
            + user.get("/auth/passkeys").fieldValues("passkeys", "passkey_id").getFirst());
    TestResponse challenge =
        post("/auth/passkeys/account/new", Map.of("username", api.newUsername()));
    TestResponse created = post("/auth/passkeys/account", answer(challenge, key::createCredential));
    String passkeys = "/admin/users/" + created.json().at("/user/user_id").asText() + "/passkeys";
    admin.delete(
        passkeys + "/" + admin.get(passkeys).fieldValues("passkeys", "passkey_id").getFirst());
  }

  private void useSingleSignOn() {
    try (FakeIdentityProvider provider = new FakeIdentityProvider()) {
      ValidatingApiClient server =
          api.serve(TeamOverrides.NONE, provider.config("company", List.of(), Map.of()));
      ApiUser user = api.registerUser().withClient(server);
      String email = user.username() + "@audit.example";
      Function<String, String> identity =
          address -> {
            TestResponse flow = server.call(null, "POST", "/auth/providers/company", "");
            Map<String, String> callback =
                new HashMap<>(
                    provider.signIn(
                        flow.text("url"),
                        claims ->
                            claims
                                .subject(address)
                                .claim("email", address)
                                .claim("email_verified", true)));
            callback.put("ticket", flow.text("ticket"));
            return server
                .call(null, "POST", "/auth/providers/company/identity", callback)
                .text("identity");
          };
      String links = "/admin/users/" + user.id() + "/identities";
      Supplier<String> link =
          () ->
              admin
                  .withClient(server)
                  .get(links)
                  .fieldValues("identities", "identity_id")
                  .getFirst();
      user.post(
          "/auth/identities",
          Map.of("identity", identity.apply(email), "password", ApiFixture.PASSWORD));
      user.delete("/auth/identities/" + link.get());
      admin.withClient(server).post(links, Map.of("provider_id", "company", "email", email));
      server.call(null, "POST", "/auth/identity", Map.of("identity", identity.apply(email)));
      admin.delete(links + "/" + link.get());
      server.call(
          null,
          "POST",
          "/auth/identity/account",
          Map.of("identity", identity.apply("new." + email), "username", api.newUsername()));
    }
  }
}
