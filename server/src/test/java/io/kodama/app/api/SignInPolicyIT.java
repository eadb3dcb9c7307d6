package io.kodama.app.api;

import static io.kodama.app.api.ApiFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.signin.TestEnrollment;
import io.kodama.feature.signin.passkey.FakeAuthenticator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the sign-in policy at each way to sign in, and its lockout checks. */
class SignInPolicyIT extends SignInPolicyScenario {

  private static TestResponse register(String password) {
    return post("/auth/register", Map.of("username", api.newUsername(), "password", password));
  }

  private static TestResponse accept(String invite) {
    return post(
        "/auth/register",
        Map.of("username", api.newUsername(), "password", PASSWORD, "invite", invite));
  }

  private TestResponse registerBySso() {
    String name = api.newUsername();
    return post("/auth/identity/account", Map.of("username", name, "identity", identity(name)));
  }

  private TestResponse resetPassword(ApiUser user) {
    return post(
        "/auth/reset",
        Map.of(
            "code",
            key.post("/admin/users/" + user.id() + "/reset").text("code"),
            "password",
            PASSWORD));
  }

  private static TestResponse change(ApiUser author, String setting, String value) {
    return author.patch("/admin/config", Map.of("values", Map.of(setting, value)));
  }

  private static TestResponse removeProvider(ApiUser author) {
    Map<String, @Nullable String> values = new HashMap<>();
    List.of("issuer", "client-id", "client-secret")
        .forEach(name -> values.put("openid.company." + name, null));
    return author.patch("/admin/config", Map.of("values", values));
  }

  private static void assertRule(String rule, TestResponse... responses) {
    assertThat(responses)
        .allSatisfy(
            response -> assertThat(response.json().path("policy").asText()).isEqualTo(rule));
  }

  @Test
  void shouldRejectEveryOtherWayInWhileSsoIsRequired() {
    FakeAuthenticator passkey = addPasskey(ann);
    ApiUser sso = bySso(ann);
    TestResponse earlier = login(ann);
    var qrCode = qrCode(ann);
    String resetPath = "/admin/users/" + ann.id() + "/reset";
    var reset = Map.of("code", key.post(resetPath).text("code"), "password", PASSWORD);
    String invite = ann.post("/invites", Map.of()).text("code");
    var name = Map.of("username", api.newUsername());
    var newPasskey =
        answer(post("/auth/passkeys/account/new", name), new FakeAuthenticator()::createCredential);

    policy("sso-only", true);

    assertRule(
        "sso_only",
        login(ann),
        byPasskey(passkey),
        post("/auth/qr-code/sign-in", qrCode),
        post("/auth/reset", reset),
        key.post(resetPath),
        register(PASSWORD),
        accept(invite),
        post("/auth/passkeys/account", newPasskey),
        post("/auth/passkeys/account/new", name),
        sso.post("/auth/passkeys/new", PROOF),
        sso.put("/auth/password", Map.of("password", PASSWORD, "new_password", PASSWORD)));
    assertThat(api.users.findCredentials(name.get("username"))).isEmpty();
    assertThat(refresh(earlier).code()).isEqualTo("invalid_refresh_token");
    assertThat(login(ann).body()).isEqualTo(TestEnrollment.login(api.client, "unknown").body());
    assertThat(refresh(post("/auth/qr-code/sign-in", qrCode(sso))).status()).isEqualTo(200);
    assertRule(
        "last_method",
        sso.delete(
            "/auth/identities/"
                + sso.get("/auth/identities").fieldValues("identities", "identity_id").getFirst()));
    assertThat(sso.get("/auth/identities").json().get("identities")).hasSize(1);
    assertThat(sso.get("/server").json().at("/sign_in/sso_only").asBoolean()).isTrue();
  }

  @Test
  void shouldExemptGuestsAndEmergencyAdmins() {
    String invite =
        ann.post(
                "/invites",
                Map.of("guest", true, "room_ids", List.of(api.createGroup(ann).toString())))
            .text("code");
    policy("sso-only", true);
    policy("emergency-admins", ann.id());
    ApiUser guest = session(accept(invite));
    assertThat(resetPassword(guest).status()).isEqualTo(200);
    assertRule("sso_only", login(ann));

    String renamed = api.newUsername();
    key.patch("/admin/users/" + with("admin", ann).id(), Map.of("username", renamed));
    assertThat(session(TestEnrollment.login(api.client, renamed)).id()).isEqualTo(ann.id());

    policy("exempt-guests", false);
    assertRule("sso_only", login(guest), accept(invite));
  }

  @Test
  void shouldAdmitOnlySsoUsers() {
    key.patch("/admin/settings", Map.of("registration", "closed"));
    assertThat(registerBySso().code()).isEqualTo("registration_closed");

    policy("sso-registration", true);

    assertThat(registerBySso().status()).isEqualTo(201);
    assertThat(register(PASSWORD).code()).isEqualTo("registration_closed");
  }

  @Test
  void shouldEnrollAnAppAtSignInAndKeepIt() {
    policy("require-two-factor", "everyone");
    TestResponse beforeReset = login(ann);
    TestResponse challenge = resetPassword(ann);
    assertRule("enrollment", beforeReset, challenge, register(PASSWORD));
    assertThat(TestEnrollment.withApp(api.client, beforeReset).code())
        .isEqualTo("identity_invalid");

    TestResponse enrolled = TestEnrollment.withApp(api.client, challenge);

    assertRule("last_method", session(enrolled).post("/auth/two-factor/end", PROOF));
    TestResponse next = login(ann);
    assertThat(List.of(challenge, next))
        .allSatisfy(
            used ->
                assertThat(TestEnrollment.withApp(api.client, used).code())
                    .isEqualTo("identity_invalid"));
    var code =
        Map.of(
            "ticket",
            next.text("ticket"),
            "code",
            enrolled.json().at("/recovery_codes/0").asText());
    assertThat(refresh(post("/auth/two-factor/sign-in", code)).status()).isEqualTo(200);
    assertThat(registerBySso().status()).isEqualTo(201);
  }

  @Test
  void shouldRequireTheEnrolledPasskeyUntilAnAdministratorResetsIt() {
    policy("require-two-factor", "admins");
    assertThat(login(ann).status()).isEqualTo(200);
    FakeAuthenticator passkey = new FakeAuthenticator();
    ApiUser manager =
        session(TestEnrollment.withPasskey(api.client, login(with("user_manager", ann)), passkey));

    assertRule(
        "last_method",
        manager.delete(
            "/auth/passkeys/"
                + manager.get("/auth/passkeys").fieldValues("passkeys", "passkey_id").getFirst()));
    assertRule("passkey", login(ann), resetPassword(ann));
    TestResponse signedIn = refresh(byPasskey(passkey));
    assertThat(signedIn.status()).isEqualTo(200);

    key.delete("/admin/users/" + ann.id() + "/two-factor");

    assertRule("enrollment", login(ann));
    assertThat(refresh(signedIn).status()).isEqualTo(401);
  }

  @Test
  void shouldResetPasswordOnlyWithTheRequiredPasskey() {
    FakeAuthenticator passkey = addPasskey(ann);
    FakeAuthenticator otherUsers = addPasskey(api.registerUser());
    policy("require-two-factor", "admins");
    with("user_manager", ann);
    ApiUser phone = session(byPasskey(passkey));
    String link = key.post("/admin/users/" + ann.id() + "/reset").text("code");
    var reset = Map.of("code", link, "password", "staple in the rain");

    TestResponse challenge = post("/auth/reset", reset);

    assertRule("passkey", challenge, login(ann));
    assertThat(completeReset(challenge, otherUsers).code()).isEqualTo("passkey_refused");
    assertThat(phone.get("/users/me").status()).isEqualTo(200);

    assertThat(session(completeReset(challenge, passkey)).get("/users/me").text("user_id"))
        .isEqualTo(ann.id());

    assertThat(phone.get("/users/me").status()).isEqualTo(401);
    assertThat(login(ann).code()).isEqualTo("wrong_credentials");
    assertRule(
        "passkey",
        post("/auth/login", Map.of("username", ann.username(), "password", "staple in the rain")));
    assertThat(completeReset(challenge, passkey).code()).isEqualTo("passkey_refused");
    assertThat(post("/auth/reset", reset).code()).isEqualTo("reset_invalid");
  }

  @Test
  void shouldResetPasswordWithoutAPasskeyThatSignInDoesNotRequire() {
    addPasskey(ann);
    assertThat(resetPassword(ann).status()).isEqualTo(200);
  }

  private static TestResponse completeReset(TestResponse challenge, FakeAuthenticator passkey) {
    var body = new HashMap<>(answer(post("/auth/passkeys/options", ""), passkey::signAssertion));
    body.put("reset_ticket", challenge.text("ticket"));
    return post("/auth/passkeys/sign-in", body);
  }

  @Test
  void shouldApplyTheMinimumLengthToNewPasswordsOnly() {
    policy("min-password-length", PASSWORD.length() + 1);

    assertThat(
            List.of(
                register(PASSWORD),
                resetPassword(ann),
                ann.put("/auth/password", Map.of("password", PASSWORD, "new_password", PASSWORD))))
        .allSatisfy(response -> assertThat(response.text("detail")).contains("at least 22"));
    assertThat(register(PASSWORD + "!").status()).isEqualTo(201);
    assertThat(login(ann).status()).isEqualTo(200);
  }

  @Test
  void shouldRefuseToLockOutTheAuthor() {
    with("admin", ann);
    assertThat(change(ann, "sign-in.sso-only", "true").text("detail")).contains("lock you out");
    assertThat(change(ann, "sign-in.require-two-factor", "admins").text("detail"))
        .contains("Set up two-factor");
    assertThat(change(ann, "sign-in.emergency-admins", api.registerUser().id()).text("detail"))
        .contains("active administrator");
    assertThat(removeProvider(with("admin", session(registerBySso()))).text("detail"))
        .contains("Set a password");
    addPasskey(ann);
    assertThat(change(ann, "sign-in.require-two-factor", "admins").status()).isEqualTo(200);

    ApiUser sso = bySso(ann);
    assertThat(change(sso, "sign-in.sso-only", "true").status()).isEqualTo(200);
    assertThat(removeProvider(sso).text("detail")).contains("last identity provider");
    assertThat(change(sso, "openid.company.domains", "a.example").text("detail"))
        .contains("lock you out");
    assertThat(change(key, "openid.company.domains", "a.example").text("detail"))
        .contains("No administrator");
    change(sso, "sign-in.emergency-admins", ann.id());
    assertThat(change(sso, "openid.company.domains", "a.example").status()).isEqualTo(200);
    assertThat(change(ann, "sign-in.emergency-admins", "").text("detail")).contains("lock you out");
  }
}
