package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.feature.signin.twofactor.AuthenticatorApp;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two-factor authentication. */
class SecondStepIT {

  private static final Map<String, String> PASSWORD = Map.of("password", ApiFixture.PASSWORD);

  private final ApiFixture api = ApiFixture.shared();
  private final Person ann = api.registered();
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

  private List<String> turnOn() {
    Reply setup = ann.post("/auth/second-step", PASSWORD);
    app = new AuthenticatorApp(setup.text("secret"));
    Reply on =
        ann.put(
            "/auth/second-step", Map.of("ticket", setup.text("ticket"), "code", app.code(now, -1)));
    assertThat(on.status()).as(on.body()).isEqualTo(200);
    return on.json().get("recovery_codes").valueStream().map(code -> code.textValue()).toList();
  }

  private Reply login() {
    return api.client.call(
        null,
        "POST",
        "/auth/login",
        Map.of("username", ann.username(), "password", ApiFixture.PASSWORD, "device_id", "laptop"));
  }

  private Reply goOn(String ticket, String code) {
    return api.client.call(
        null, "POST", "/auth/second-step/sign-in", Map.of("ticket", ticket, "code", code));
  }

  private Reply enter(String code) {
    return goOn(login().text("ticket"), code);
  }

  @Test
  void shouldAskForACodeAfterThePasswordAndTakeEachOnce() {
    turnOn();
    Reply asked = login();
    assertThat(asked.status()).isEqualTo(401);
    assertThat(asked.code()).isEqualTo("second_step_required");
    String ticket = asked.text("ticket");

    assertThat(goOn(ticket, "000000").code()).isEqualTo("wrong_code");
    String code = app.code(now, 0);
    Reply entered = goOn(ticket, code.substring(0, 3) + " " + code.substring(3));
    assertThat(entered.text("device_id")).isEqualTo("laptop");

    assertThat(enter(code).code()).isEqualTo("wrong_code");
    assertThat(goOn(ticket, app.code(now, 1)).code()).as("a ticket too").isEqualTo("wrong_code");
    assertThat(goOn(ann.token(), app.code(now, 1)).code()).isEqualTo("identity_invalid");
    assertThat(api.client.call(ticket, "GET", "/users/me").status()).isEqualTo(401);
  }

  @Test
  void shouldLetInByARecoveryCodeOnce() {
    List<String> codes = turnOn();
    assertThat(codes).hasSize(10).allMatch(code -> code.matches("(\\w{4}-){5}\\w{4}"));

    String asRead = codes.getFirst().toUpperCase(Locale.ROOT).replace('0', 'O').replace('1', 'l');
    assertThat(enter(asRead).status()).isEqualTo(200);
    assertThat(enter(codes.getFirst()).code()).isEqualTo("wrong_code");
    assertThat(ann.get("/auth/second-step").json().get("recovery_codes").intValue()).isEqualTo(9);
  }

  @Test
  void shouldAskAlsoWhoHasANewPasswordByALink() {
    turnOn();
    String link = api.admin().post("/admin/users/" + ann.id() + "/reset").text("code");
    Reply asked =
        api.client.call(
            null, "POST", "/auth/reset", Map.of("code", link, "password", "staple in the rain"));

    assertThat(asked.code()).isEqualTo("second_step_required");
    assertThat(goOn(asked.text("ticket"), app.code(now, 0)).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectATicketFromBeforeThePasswordWasReset() {
    List<String> codes = turnOn();
    String ticket = login().text("ticket");
    String link = api.admin().post("/admin/users/" + ann.id() + "/reset").text("code");
    api.client.call(
        null, "POST", "/auth/reset", Map.of("code", link, "password", "staple in the rain"));

    assertThat(goOn(ticket, codes.getFirst()).code()).isEqualTo("identity_invalid");
  }

  @Test
  void shouldEndWithThePasswordOrByAnAdministrator() {
    Map<String, String> wrong = Map.of("password", "a guess");
    assertThat(ann.post("/auth/second-step", wrong).code()).isEqualTo("wrong_password");
    turnOn();
    assertThat(ann.post("/auth/second-step/end", wrong).code()).isEqualTo("wrong_password");
    assertThat(ann.post("/auth/second-step/end", PASSWORD).status()).isEqualTo(204);
    assertThat(login().status()).isEqualTo(200);

    turnOn();
    assertThat(login().status()).isEqualTo(401);
    String path = "/admin/users/" + ann.id() + "/second-step";
    assertThat(api.admin().delete(path).status()).isEqualTo(204);
    assertThat(login().status()).isEqualTo(200);
  }

  @Test
  void shouldNotTellWhoIsDeactivatedThatThePasswordIsRight() {
    turnOn();
    api.admin().patch("/admin/users/" + ann.id(), Map.of("deactivated", true));
    assertThat(login().code()).isEqualTo("wrong_credentials");
  }

  @Test
  void shouldBearNoGuessing() {
    turnOn();
    String ticket = login().text("ticket");
    int refused = 0;
    while (goOn(ticket, "000000").status() == 403) {
      refused++;
    }
    assertThat(refused).isLessThan(25);
    assertThat(goOn(ticket, "000000").status()).isEqualTo(429);
  }
}
