package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two-factor authentication. */
class TwoFactorIT {

  private static final Map<String, String> PASSWORD = Map.of("password", ApiFixture.PASSWORD);

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.registerUser();
  private final Instant now = Instant.now();
  private AuthenticatorApp app = new AuthenticatorApp("");

  @BeforeEach
  void stopClock() {
    api.setTwoFactorTime(now);
  }

  @AfterEach
  void restartClock() {
    api.setTwoFactorTime(null);
  }

  private List<String> enableTwoFactor() {
    TestResponse setup = ann.post("/auth/two-factor", PASSWORD);
    app = new AuthenticatorApp(setup.text("secret"));
    TestResponse on =
        ann.put(
            "/auth/two-factor", Map.of("ticket", setup.text("ticket"), "code", app.code(now, -1)));
    assertThat(on.status()).as(on.body()).isEqualTo(200);
    return on.json().get("recovery_codes").valueStream().map(code -> code.textValue()).toList();
  }

  private TestResponse login() {
    return api.client.call(
        null,
        "POST",
        "/auth/login",
        Map.of("username", ann.username(), "password", ApiFixture.PASSWORD, "device_id", "laptop"));
  }

  private TestResponse submitCode(String ticket, String code) {
    return api.client.call(
        null, "POST", "/auth/two-factor/sign-in", Map.of("ticket", ticket, "code", code));
  }

  private TestResponse signInWithCode(String code) {
    return submitCode(login().text("ticket"), code);
  }

  @Test
  void shouldRequireCodeAfterQrSignIn() {
    enableTwoFactor();
    var qrCode = Map.of("code", ann.post("/auth/qr-code", PASSWORD).text("code"));

    TestResponse challenge = api.client.call(null, "POST", "/auth/qr-code/sign-in", qrCode);

    assertThat(challenge.code()).isEqualTo("second_step_required");
    assertThat(submitCode(challenge.text("ticket"), app.code(now, 0)).status()).isEqualTo(200);
  }

  @Test
  void shouldRequireCodeAfterPasswordAndRejectReuse() {
    enableTwoFactor();
    TestResponse challenge = login();
    assertThat(challenge.status()).isEqualTo(401);
    assertThat(challenge.code()).isEqualTo("second_step_required");
    String ticket = challenge.text("ticket");

    assertThat(submitCode(ticket, "000000").code()).isEqualTo("wrong_code");
    String code = app.code(now, 0);
    TestResponse entered = submitCode(ticket, code.substring(0, 3) + " " + code.substring(3));
    assertThat(entered.text("device_id")).isEqualTo("laptop");

    assertThat(signInWithCode(code).code()).isEqualTo("wrong_code");
    assertThat(submitCode(ticket, app.code(now, 1)).code())
        .as("also with a sign-in ticket")
        .isEqualTo("wrong_code");
    assertThat(submitCode(ann.token(), app.code(now, 1)).code()).isEqualTo("identity_invalid");
    assertThat(api.client.call(ticket, "GET", "/users/me").status()).isEqualTo(401);
  }

  @Test
  void shouldAcceptRecoveryCodeOnce() {
    List<String> codes = enableTwoFactor();
    assertThat(codes).hasSize(10).allMatch(code -> code.matches("(\\w{4}-){5}\\w{4}"));

    String asRead = codes.getFirst().toUpperCase(Locale.ROOT).replace('0', 'O').replace('1', 'l');
    assertThat(signInWithCode(asRead).status()).isEqualTo(200);
    assertThat(signInWithCode(codes.getFirst()).code()).isEqualTo("wrong_code");
    assertThat(ann.get("/auth/two-factor").json().get("recovery_codes").intValue()).isEqualTo(9);
  }

  @Test
  void shouldRequireCodeAfterPasswordReset() {
    enableTwoFactor();
    String link = api.admin().post("/admin/users/" + ann.id() + "/reset").text("code");
    TestResponse challenge =
        api.client.call(
            null, "POST", "/auth/reset", Map.of("code", link, "password", "staple in the rain"));

    assertThat(challenge.code()).isEqualTo("second_step_required");
    assertThat(submitCode(challenge.text("ticket"), app.code(now, 0)).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectATicketFromBeforeThePasswordWasReset() {
    List<String> codes = enableTwoFactor();
    String ticket = login().text("ticket");
    String link = api.admin().post("/admin/users/" + ann.id() + "/reset").text("code");
    submitCode(reset(link, "staple in the rain").text("ticket"), codes.getLast());

    assertThat(submitCode(ticket, codes.getFirst()).code()).isEqualTo("identity_invalid");
  }

  @Test
  void shouldResetPasswordOnlyWithTheCode() {
    List<String> codes = enableTwoFactor();
    String link = api.admin().post("/admin/users/" + ann.id() + "/reset").text("code");
    String abandoned = reset(link, "first thoughts of rain").text("ticket");

    assertThat(submitCode(abandoned, "no code").code()).isEqualTo("wrong_code");
    assertThat(ann.get("/users/me").status()).isEqualTo(200);
    assertThat(login().code()).isEqualTo("second_step_required");

    TestResponse session =
        submitCode(reset(link, "staple in the rain").text("ticket"), codes.getFirst());

    assertThat(api.client.call(session.text("access_token"), "GET", "/users/me", null).status())
        .isEqualTo(200);
    assertThat(ann.get("/users/me").status()).isEqualTo(401);
    assertThat(login().code()).isEqualTo("wrong_credentials");
    assertThat(submitCode(abandoned, codes.getLast()).code()).isEqualTo("identity_invalid");
    assertThat(reset(link, "staple in the rain").code()).isEqualTo("reset_invalid");
    Map<String, String> login =
        Map.of("username", ann.username(), "password", "staple in the rain");
    assertThat(api.client.call(null, "POST", "/auth/login", login).code())
        .isEqualTo("second_step_required");
  }

  private TestResponse reset(String link, String password) {
    return api.client.call(null, "POST", "/auth/reset", Map.of("code", link, "password", password));
  }

  @Test
  void shouldDisableWithPasswordOrByAdmin() {
    Map<String, String> wrong = Map.of("password", "a guess");
    assertThat(ann.post("/auth/two-factor", wrong).code()).isEqualTo("wrong_password");
    enableTwoFactor();
    assertThat(ann.post("/auth/two-factor/end", wrong).code()).isEqualTo("wrong_password");
    assertThat(ann.post("/auth/two-factor/end", PASSWORD).status()).isEqualTo(204);
    assertThat(login().status()).isEqualTo(200);

    enableTwoFactor();
    assertThat(login().status()).isEqualTo(401);
    String path = "/admin/users/" + ann.id() + "/two-factor";
    assertThat(api.admin().delete(path).status()).isEqualTo(204);
    assertThat(login().status()).isEqualTo(200);
  }

  @Test
  void shouldNotRevealCorrectPasswordOfDeactivatedUser() {
    enableTwoFactor();
    api.admin().patch("/admin/users/" + ann.id(), Map.of("deactivated", true));
    assertThat(login().code()).isEqualTo("wrong_credentials");
  }

  @Test
  void shouldRateLimitWrongCodes() {
    enableTwoFactor();
    String ticket = login().text("ticket");
    int rejected = 0;
    while (submitCode(ticket, "000000").status() == 403) {
      rejected++;
    }
    assertThat(rejected).isLessThan(25);
    assertThat(submitCode(ticket, "000000").status()).isEqualTo(429);
  }
}
