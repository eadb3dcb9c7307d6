package io.kodama.app.api;

import static io.kodama.app.api.ApiFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.feature.signin.TestEnrollment;
import io.kodama.feature.signin.oidc.FakeIdentityProvider;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The steps that the tests of the sign-in policy share. */
abstract class SignInPolicyScenario {
  /** Has its own database, because a policy revokes the sessions of all users. */
  static final ApiFixture api = new ApiFixture();

  static final Map<String, String> PROOF = Map.of("password", PASSWORD);

  final ApiUser key =
      new ApiUser(api.client, api.admin().userId(), "key", ApiFixture.CONFIGURED_KEY);
  final ApiUser ann = api.registerUser();
  final FakeIdentityProvider provider = new FakeIdentityProvider();

  @BeforeEach
  void addProvider() {
    api.runtimeSettings()
        .updateAsOperator(
            Map.of(
                "openid.company.issuer",
                provider.config("company", List.of(), Map.of()).issuer(),
                "openid.company.client-id",
                FakeIdentityProvider.CLIENT,
                "openid.company.client-secret",
                FakeIdentityProvider.SECRET));
  }

  @AfterEach
  void reset() {
    api.resetConfig();
    TestPostgres.resetSettings(api.database);
    provider.close();
  }

  static void policy(String name, Object value) {
    api.configure("sign-in." + name, value.toString());
  }

  static TestResponse post(String path, Object body) {
    return api.client.call(null, "POST", path, body);
  }

  static TestResponse login(ApiUser user) {
    return TestEnrollment.login(api.client, user.username());
  }

  static ApiUser session(TestResponse response) {
    assertThat(response.status()).as(response.body()).isBetween(200, 201);
    JsonNode json = response.json();
    return new ApiUser(
        api.client,
        UserId.parse(json.findValue("user_id").asText()).orElseThrow(),
        json.findValue("username").asText(),
        json.findValue("access_token").asText());
  }

  ApiUser with(String role, ApiUser user) {
    assertThat(key.patch("/admin/users/" + user.id(), Map.of(role, true)).status()).isEqualTo(200);
    return user;
  }

  String identity(String subject) {
    return authenticate("", claims -> claims.subject(subject)).text("identity");
  }

  /** Starts single sign-on with a query string, and returns the response to the callback. */
  TestResponse authenticate(String query, Consumer<JWTClaimsSet.Builder> claims) {
    TestResponse flow = post("/auth/providers/company" + query, "");
    Map<String, String> callback = new HashMap<>(provider.signIn(flow.text("url"), claims));
    callback.put("ticket", flow.text("ticket"));
    return post("/auth/providers/company/identity", callback);
  }

  static TestResponse signIn(String identity) {
    return post("/auth/identity", Map.of("identity", identity));
  }

  static TestResponse createAccount(String identity) {
    return post(
        "/auth/identity/account", Map.of("identity", identity, "username", api.newUsername()));
  }

  /** Links an identity, and returns a single sign-on session. */
  ApiUser bySso(ApiUser user) {
    user.post("/auth/identities", Map.of("identity", identity(user.id()), "password", PASSWORD));
    return session(post("/auth/identity", Map.of("identity", identity(user.id()))));
  }

  static FakeAuthenticator addPasskey(ApiUser user) {
    FakeAuthenticator passkey = new FakeAuthenticator();
    user.post(
        "/auth/passkeys",
        answer(user.post("/auth/passkeys/new", PROOF), passkey::createCredential));
    return passkey;
  }

  static TestResponse byPasskey(FakeAuthenticator passkey) {
    return post(
        "/auth/passkeys/sign-in",
        answer(post("/auth/passkeys/options", ""), passkey::signAssertion));
  }

  static Map<String, String> answer(TestResponse challenge, BinaryOperator<String> authenticator) {
    return Map.of(
        "ticket",
        challenge.text("ticket"),
        "credential",
        authenticator.apply(challenge.text("options"), api.client.base().toString()));
  }

  static Map<String, String> qrCode(ApiUser user) {
    return Map.of("code", user.post("/auth/qr-code", PROOF).text("code"));
  }

  static TestResponse refresh(TestResponse session) {
    return post("/auth/refresh", Map.of("refresh_token", session.text("refresh_token")));
  }
}
