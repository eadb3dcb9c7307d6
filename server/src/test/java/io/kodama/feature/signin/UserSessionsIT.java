package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests listing and revoking sessions, and changing passwords. */
class UserSessionsIT {

  private static final String BROWSER = "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.registerUser();

  private TestResponse login(String password) {
    return api.client.exchange(
        "POST",
        "/api/v1/auth/login",
        Map.of("username", ann.username(), "password", password, "device_id", "laptop"),
        Map.of("User-Agent", BROWSER, "X-Forwarded-For", "2001:db8:1:2:3::4"));
  }

  private ApiUser newSession() {
    return new ApiUser(
        api.client, ann.userId(), ann.username(), login(ApiFixture.PASSWORD).text("access_token"));
  }

  private static boolean isSignedIn(ApiUser person) {
    return person.get("/users/me").status() == 200;
  }

  @Test
  void shouldListSessions() {
    newSession();

    JsonNode sessions = ann.get("/auth/sign-ins").json().get("sign_ins");

    assertThat(sessions).hasSize(2);
    JsonNode laptop = sessions.get(0);
    assertThat(laptop.get("device_id").textValue()).isEqualTo("laptop");
    assertThat(laptop.get("client").textValue()).isEqualTo(BROWSER);
    assertThat(laptop.get("address").textValue()).isEqualTo("2001:db8:1:2:0:0:0:0/64");
    assertThat(laptop.get("current").booleanValue()).isFalse();
    assertThat(sessions.get(1).get("current").booleanValue()).isTrue();
  }

  @Test
  void shouldRevokeSessionAndItsTokens() {
    TestResponse session = login(ApiFixture.PASSWORD);
    ApiUser laptop = new ApiUser(api.client, ann.userId(), "", session.text("access_token"));
    String id = ann.get("/auth/sign-ins").json().at("/sign_ins/0/sign_in_id").textValue();

    assertThat(ann.delete("/auth/sign-ins/" + id).status()).isEqualTo(204);

    Map<String, String> refresh = Map.of("refresh_token", session.text("refresh_token"));
    assertThat(api.client.call(null, "POST", "/auth/refresh", refresh).status()).isEqualTo(401);
    api.revocations.refresh();
    assertThat(isSignedIn(laptop)).isFalse();
    assertThat(isSignedIn(ann)).isTrue();
    assertThat(ann.delete("/auth/sign-ins/" + id).status()).isEqualTo(404);
  }

  @Test
  void shouldRevokeTokensOnSignOut() {
    TestResponse session = login(ApiFixture.PASSWORD);
    ApiUser laptop = new ApiUser(api.client, ann.userId(), "", session.text("access_token"));

    laptop.post("/auth/logout", Map.of("refresh_token", session.text("refresh_token")));

    api.revocations.refresh();
    assertThat(isSignedIn(laptop)).isFalse();
  }

  @Test
  void shouldRevokeOtherSessionsWhenPasswordChanges() {
    ApiUser laptop = newSession();
    String next = "staple in the rain";

    TestResponse wrong =
        ann.put("/auth/password", Map.of("password", "guess", "new_password", next));
    assertThat(wrong.status()).isEqualTo(403);
    assertThat(wrong.code()).isEqualTo("wrong_password");
    TestResponse common =
        ann.put(
            "/auth/password", Map.of("password", ApiFixture.PASSWORD, "new_password", "PassWord"));
    assertThat(common.code()).isEqualTo("common_password");
    assertThat(isSignedIn(laptop)).isTrue();

    TestResponse changed =
        ann.put("/auth/password", Map.of("password", ApiFixture.PASSWORD, "new_password", next));

    assertThat(changed.status()).isEqualTo(204);
    api.revocations.refresh();
    assertThat(isSignedIn(laptop)).isFalse();
    assertThat(isSignedIn(ann)).isTrue();
    assertThat(login(ApiFixture.PASSWORD).status()).isEqualTo(401);
    assertThat(login(next).status()).isEqualTo(200);
  }

  @Test
  void shouldRejectCommonPasswordAtRegistration() {
    String name = api.newUsername();

    TestResponse reply =
        api.client.call(
            null, "POST", "/auth/register", Map.of("username", name, "password", "qwertyuiop"));

    assertThat(reply.status()).isEqualTo(422);
    assertThat(reply.code()).isEqualTo("common_password");
  }
}
