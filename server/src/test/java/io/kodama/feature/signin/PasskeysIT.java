package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.feature.signin.passkey.SecurityKey;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests passkey sign-in with a software authenticator. */
class PasskeysIT {

  private static final Map<String, String> PASSWORD = Map.of("password", ApiFixture.PASSWORD);

  private final ApiFixture api = ApiFixture.shared();
  private final String origin = api.client.base().toString();
  private final Person ann = api.registered();
  private final SecurityKey key = new SecurityKey();

  private Reply add(Person person) {
    Reply asked = person.post("/auth/passkeys/new", PASSWORD);
    return person.post(
        "/auth/passkeys",
        Map.of(
            "ticket", asked.text("ticket"), "credential", key.make(asked.text("options"), origin)));
  }

  private Reply ask() {
    return api.client.call(null, "POST", "/auth/passkeys/options", "");
  }

  private Reply signIn(String ticket, String credential) {
    return api.client.call(
        null, "POST", "/auth/passkeys/sign-in", Map.of("ticket", ticket, "credential", credential));
  }

  private Reply signIn() {
    Reply asked = ask();
    return signIn(asked.text("ticket"), key.use(asked.text("options"), origin));
  }

  @Test
  void shouldSignInWithoutNameAndPassword() {
    assertThat(signIn().code()).as("not known yet").isEqualTo("passkey_refused");
    assertThat(add(ann).status()).isEqualTo(204);

    assertThat(signIn().json().at("/user/user_id").textValue()).isEqualTo(ann.id());
    assertThat(signIn().status()).isEqualTo(200);

    assertThat(add(api.registered()).code()).as("somebody's").isEqualTo("passkey_refused");
    String id = ann.get("/auth/passkeys").json().at("/passkeys/0/passkey_id").textValue();
    assertThat(ann.delete("/auth/passkeys/" + id).status()).isEqualTo(204);
    assertThat(signIn().code()).isEqualTo("passkey_refused");
  }

  @Test
  void shouldTakeEachAnswerOnceAndOnlyForItsOwnQuestion() {
    add(ann);
    Reply asked = ask();
    String credential = key.use(asked.text("options"), origin);
    assertThat(signIn(ask().text("ticket"), credential).code()).isEqualTo("passkey_refused");
    assertThat(signIn(asked.text("ticket"), credential).status()).isEqualTo(200);
    assertThat(signIn(asked.text("ticket"), credential).code()).isEqualTo("passkey_refused");
  }

  @Test
  void shouldRefuseWhatWasSignedForAnotherSiteAndCopies() {
    add(ann);
    Reply asked = ask();
    String elsewhere = key.use(asked.text("options"), "https://kodama.example");
    assertThat(signIn(asked.text("ticket"), elsewhere).code()).isEqualTo("passkey_refused");
    assertThat(signIn(ask().text("ticket"), "{\"id\":1}").code()).isEqualTo("passkey_refused");

    assertThat(signIn().status()).isEqualTo(200);
    key.countFrom(0);
    assertThat(signIn().code()).as("a copy").isEqualTo("passkey_refused");
  }

  @Test
  void shouldAskForThePasswordBeforeAKeyIsAdded() {
    Map<String, String> wrong = Map.of("password", "a guess");
    assertThat(ann.post("/auth/passkeys/new", wrong).code()).isEqualTo("wrong_password");
    Map<String, String> none = Map.of("password", "");
    assertThat(api.person().post("/auth/passkeys/new", none).code())
        .as("of an application's user")
        .isEqualTo("wrong_password");
  }

  @Test
  void shouldNotLetInWhoIsDeactivated() {
    add(ann);
    api.admin().patch("/admin/users/" + ann.id(), Map.of("deactivated", true));
    assertThat(signIn().code()).isEqualTo("deactivated");
  }

  private Reply prepareAccount(Object person) {
    return api.client.call(null, "POST", "/auth/passkeys/account/new", person);
  }

  private Reply register(String ticket, String credential) {
    return api.client.call(
        null, "POST", "/auth/passkeys/account", Map.of("ticket", ticket, "credential", credential));
  }

  @Test
  void shouldMakeAnAccountWithAPasskeyInsteadOfAPassword() {
    String name = api.newName();
    Reply asked = prepareAccount(Map.of("username", name, "display_name", "さくら"));
    String credential = key.make(asked.text("options"), origin);
    assertThat(register(ask().text("ticket"), credential).code()).isEqualTo("passkey_refused");

    Reply made = register(asked.text("ticket"), credential);

    assertThat(made.status()).isEqualTo(201);
    assertThat(made.json().at("/user/display_name").textValue()).isEqualTo("さくら");
    assertThat(register(asked.text("ticket"), credential).code()).isEqualTo("passkey_refused");
    assertThat(prepareAccount(Map.of("username", name)).code()).isEqualTo("username_taken");
    assertThat(prepareAccount(Map.of("username", api.newName(), "invite", "none")).code())
        .isEqualTo("invite_invalid");
    assertThat(signIn().json().at("/user/username").textValue()).isEqualTo(name);

    String token = made.text("access_token");
    Map<String, String> nothing = Map.of("password", "");
    assertThat(api.client.call(token, "POST", "/auth/passkeys/new", nothing).code())
        .as("without showing it")
        .isEqualTo("passkey_refused");
    Reply use = ask();
    Map<String, String> shown =
        Map.of(
            "password",
            "",
            "ticket",
            use.text("ticket"),
            "credential",
            key.use(use.text("options"), origin));
    assertThat(api.client.call(token, "POST", "/auth/passkeys/new", shown).status()).isEqualTo(200);
  }
}
