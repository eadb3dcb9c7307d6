package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.LogCapture;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.store.Credential;
import io.kodama.feature.signin.password.TestPasswords;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests registration, sign-in, token refresh and sign-out. */
class AccountsIT {

  private static final String PASSWORD = "a good password";

  private final ApiFixture api = ApiFixture.shared();

  private TestResponse post(String path, Object body) {
    return api.client.call(null, "POST", path, body);
  }

  private TestResponse register(String username) {
    return post("/auth/register", Map.of("username", username, "password", PASSWORD));
  }

  private TestResponse login(String username, String password) {
    return post("/auth/login", Map.of("username", username, "password", password));
  }

  private TestResponse refresh(String token) {
    return post("/auth/refresh", Map.of("refresh_token", token));
  }

  @Test
  void shouldMakeOnlyFirstUserAdministrator() {
    TestResponse second = register(api.newUsername());

    assertThat(api.admin().get("/users/me").json().get("admin").booleanValue()).isTrue();
    TestResponse self = api.client.call(second.text("access_token"), "GET", "/users/me");
    assertThat(self.json().get("admin").booleanValue()).isFalse();
  }

  @Test
  void shouldRegisterAndSignIn() {
    String name = api.newUsername();

    TestResponse reply =
        post(
            "/auth/register",
            Map.of(
                "username",
                name,
                "password",
                PASSWORD,
                "display_name",
                "  さくら 🌸 ",
                "device_id",
                "phone-1"));

    assertThat(reply.status()).isEqualTo(201);
    JsonNode user = reply.json().get("user");
    assertThat(user.get("username").textValue()).isEqualTo(name);
    assertThat(user.get("display_name").textValue()).isEqualTo("さくら 🌸");
    assertThat(reply.text("device_id")).isEqualTo("phone-1");
    assertThat(reply.json().get("expires_in").longValue()).isEqualTo(3600);
    TestResponse self = api.client.call(reply.text("access_token"), "GET", "/users/me");
    assertThat(self.text("user_id")).isEqualTo(user.get("user_id").textValue());
  }

  @Test
  void shouldDefaultDeviceIdAndDisplayName() {
    String name = api.newUsername();

    TestResponse first = register(name);
    TestResponse second = login(name, PASSWORD);

    assertThat(first.json().get("user").get("display_name").textValue()).isEqualTo(name);
    assertThat(second.status()).isEqualTo(200);
    assertThat(second.text("device_id")).isNotEqualTo(first.text("device_id"));
  }

  @Test
  void shouldMatchUsernameIgnoringCaseAndWidth() {
    String name = api.newUsername();
    register(name.toUpperCase(Locale.ROOT));

    TestResponse taken = register(name);
    TestResponse wide = register("ｕ" + name.substring(1));

    assertThat(taken.status()).isEqualTo(409);
    assertThat(taken.code()).isEqualTo("username_taken");
    assertThat(wide.status()).isEqualTo(409);
    assertThat(login(name, PASSWORD).status()).isEqualTo(200);
  }

  @Test
  void shouldNormalizePasswords() {
    String name = api.newUsername();
    Map<String, String> account = Map.of("username", name, "password", "Zür\u3000がくせい");
    assertThat(post("/auth/register", account).status()).isEqualTo(201);

    assertThat(login(name, "Zu\u0308r\u00a0か\u3099くせい").status()).isEqualTo(200);
    assertThat(login(name, "Zür がくせい").status()).isEqualTo(200);
    assertThat(login(name, "Zur がくせい").status()).isEqualTo(401);
    assertThat(login(name, "Ｚür がくせい").status()).as("full width").isEqualTo(401);
  }

  @Test
  void shouldAcceptAndRehashUnnormalizedLegacyPassword() {
    String name = api.newUsername();
    TestResponse user = register(name);
    UserId id = UserId.parse(user.json().at("/user/user_id").textValue()).orElseThrow();
    String decomposed = "Zu\u0308rich is far";
    String stored = TestPasswords.fastHasher().hash(decomposed).orElseThrow();
    api.users.changePassword(id, stored, Credential.NONE, Instant.now());

    assertThat(login(name, "Zurich is far").status()).isEqualTo(401);
    assertThat(api.users.findCredentials(name).orElseThrow().passwordHash()).isEqualTo(stored);
    assertThat(login(name, "Zürich is far").status()).isEqualTo(200);
    assertThat(api.users.findCredentials(name).orElseThrow().passwordHash()).isNotEqualTo(stored);
    assertThat(login(name, decomposed).status()).isEqualTo(200);
  }

  @Test
  void shouldNotRevealWhetherUsernameOrPasswordIsWrong() {
    String name = api.newUsername();
    register(name);

    TestResponse wrongPassword = login(name, "another password");
    TestResponse wrongName = login(api.newUsername(), PASSWORD);
    TestResponse noName = login("no/name", PASSWORD);

    assertThat(wrongPassword.status()).isEqualTo(401);
    assertThat(wrongPassword.code()).isEqualTo("wrong_credentials");
    assertThat(wrongName.body()).isEqualTo(wrongPassword.body());
    assertThat(noName.body()).isEqualTo(wrongPassword.body());
  }

  @Test
  void shouldRejectSignInWhenUserHasNoPassword() {
    ApiUser person = api.createUser();

    assertThat(login(person.username(), "nobody").status()).isEqualTo(401);
    assertThat(register(person.username()).status()).isEqualTo(409);
  }

  @Test
  void shouldExchangeARefreshTokenForTheSameUserAndDevice() {
    TestResponse session = register(api.newUsername());

    TestResponse next = refresh(session.text("refresh_token"));

    assertThat(next.status()).isEqualTo(200);
    assertThat(next.json().get("user")).isEqualTo(session.json().get("user"));
    assertThat(next.text("device_id")).isEqualTo(session.text("device_id"));
    assertThat(next.text("refresh_token")).isNotEqualTo(session.text("refresh_token"));
    assertThat(api.client.call(next.text("access_token"), "GET", "/users/me").status())
        .isEqualTo(200);
  }

  @Test
  void shouldRevokeTheFamilyWhenARefreshTokenIsUsedAfterItsSuccessor() {
    String name = api.newUsername();
    String first = register(name).text("refresh_token");
    String other = login(name, PASSWORD).text("refresh_token");
    String second = refresh(first).text("refresh_token");
    String third = refresh(second).text("refresh_token");

    TestResponse reused = refresh(first);

    assertThat(reused.status()).isEqualTo(401);
    assertThat(reused.code()).isEqualTo("invalid_refresh_token");
    assertThat(refresh(third).status()).isEqualTo(401);
    assertThat(refresh(other).status()).isEqualTo(200);
  }

  @Test
  void shouldAllowRepeatedRefreshWhenResponseWasLost() {
    TestResponse session = register(api.newUsername());
    refresh(session.text("refresh_token"));

    TestResponse repeated = refresh(session.text("refresh_token"));

    assertThat(repeated.status()).isEqualTo(200);
    assertThat(repeated.text("device_id")).isEqualTo(session.text("device_id"));
    assertThat(refresh(repeated.text("refresh_token")).status()).isEqualTo(200);
    assertThat(refresh(session.text("refresh_token")).status()).isEqualTo(401);
  }

  @Test
  void shouldRevokeTheFamilyWhenSigningOut() {
    TestResponse session = register(api.newUsername());
    String first = session.text("refresh_token");
    String second = refresh(first).text("refresh_token");

    TestResponse out =
        api.client.call(
            session.text("access_token"), "POST", "/auth/logout", Map.of("refresh_token", second));

    assertThat(out.status()).isEqualTo(204);
    assertThat(refresh(second).status()).isEqualTo(401);
  }

  @Test
  void shouldNotRevealWhetherRefreshTokenExistsOnSignOut() {
    TestResponse out =
        api.createUser().post("/auth/logout", Map.of("refresh_token", "kdr_made-up"));

    assertThat(out.status()).isEqualTo(204);
    assertThat(refresh("kdr_made-up").status()).isEqualTo(401);
  }

  @Test
  void shouldLogSuccessfulAndRejectedSignIns() {
    String name = api.newUsername();
    try (LogCapture log = new LogCapture()) {
      register(name);
      Map<String, String> wrong = Map.of("username", name, "password", "a wrong password");
      Map<String, String> unknownUser = Map.of("username", "typed-a-password", "password", "x");
      Map<String, String> forged = Map.of("X-Forwarded-For", "2001:db8::7");
      Map<String, String> strange = Map.of("X-Forwarded-For", "192.0.2.1 as root");
      api.client.exchange("POST", "/api/v1/auth/login", wrong, forged);
      api.client.exchange("POST", "/api/v1/auth/login", unknownUser, forged);
      api.client.exchange("POST", "/api/v1/auth/login", wrong, strange);

      assertThat(log.messages())
          .contains(
              "new account from 127.0.0.1, user " + name,
              "failed sign-in from 2001:db8:0:0:0:0:0:7, user " + name,
              "failed sign-in from 2001:db8:0:0:0:0:0:7, no user",
              "failed sign-in from an unknown address, user " + name)
          .noneMatch(line -> line.contains("typed-a-password"));
      assertThat(log.messages()).filteredOn(fail2ban().asPredicate()).hasSize(2);
    }
  }

  /** Returns the fail2ban filter that the documentation recommends. */
  private static Pattern fail2ban() {
    try (Stream<String> lines = Files.lines(Path.of("../docs/admin/security.md"))) {
      String given = "failregex = ";
      String filter = lines.filter(line -> line.startsWith(given)).findFirst().orElseThrow();
      return Pattern.compile(filter.substring(given.length()).replace("<HOST>", "[0-9a-f.:]+"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldRejectInvalidUsernameOrPassword() {
    for (String name :
        new String[] {"", " ", "a b", "-a", "a/b", "a\u0001", "x".repeat(65), "\u3164"}) {
      assertThat(register(name).status()).as(name).isEqualTo(422);
    }
    for (String password : new String[] {"", "1234567", "x".repeat(257)}) {
      TestResponse reply =
          post("/auth/register", Map.of("username", api.newUsername(), "password", password));
      assertThat(reply.status()).as(password).isEqualTo(422);
    }
    TestResponse reply =
        post(
            "/auth/register",
            Map.of(
                "username",
                api.newUsername(),
                "password",
                PASSWORD,
                "display_name",
                "x".repeat(65)));
    assertThat(reply.status()).isEqualTo(422);
    assertThat(reply.text("detail")).contains("display_name");
  }
}
