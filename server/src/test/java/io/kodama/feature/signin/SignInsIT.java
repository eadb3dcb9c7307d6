package io.kodama.feature.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests listing and revoking sessions, and changing passwords. */
class SignInsIT {

  private static final String BROWSER = "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0";

  private final ApiFixture api = ApiFixture.shared();
  private final Person ann = api.registered();

  private Reply login(String password) {
    return api.client.exchange(
        "POST",
        "/api/v1/auth/login",
        Map.of("username", ann.username(), "password", password, "device_id", "laptop"),
        Map.of("User-Agent", BROWSER, "X-Forwarded-For", "2001:db8:1:2:3::4"));
  }

  private Person elsewhere() {
    return new Person(
        api.client, ann.userId(), ann.username(), login(ApiFixture.PASSWORD).text("access_token"));
  }

  private static boolean isIn(Person person) {
    return person.get("/users/me").status() == 200;
  }

  @Test
  void shouldTellWhereOneIsSignedIn() {
    elsewhere();

    JsonNode signIns = ann.get("/auth/sign-ins").json().get("sign_ins");

    assertThat(signIns).hasSize(2);
    JsonNode laptop = signIns.get(0);
    assertThat(laptop.get("device_id").textValue()).isEqualTo("laptop");
    assertThat(laptop.get("client").textValue()).isEqualTo(BROWSER);
    assertThat(laptop.get("address").textValue()).isEqualTo("2001:db8:1:2:0:0:0:0/64");
    assertThat(laptop.get("current").booleanValue()).isFalse();
    assertThat(signIns.get(1).get("current").booleanValue()).isTrue();
  }

  @Test
  void shouldEndOneSignInAndItsTokens() {
    Reply session = login(ApiFixture.PASSWORD);
    Person laptop = new Person(api.client, ann.userId(), "", session.text("access_token"));
    String id = ann.get("/auth/sign-ins").json().at("/sign_ins/0/sign_in_id").textValue();

    assertThat(ann.delete("/auth/sign-ins/" + id).status()).isEqualTo(204);

    Map<String, String> refresh = Map.of("refresh_token", session.text("refresh_token"));
    assertThat(api.client.call(null, "POST", "/auth/refresh", refresh).status()).isEqualTo(401);
    api.revocations.refresh();
    assertThat(isIn(laptop)).isFalse();
    assertThat(isIn(ann)).isTrue();
    assertThat(ann.delete("/auth/sign-ins/" + id).status()).isEqualTo(404);
  }

  @Test
  void shouldEndTheTokensOfWhoSignsOut() {
    Reply session = login(ApiFixture.PASSWORD);
    Person laptop = new Person(api.client, ann.userId(), "", session.text("access_token"));

    laptop.post("/auth/logout", Map.of("refresh_token", session.text("refresh_token")));

    api.revocations.refresh();
    assertThat(isIn(laptop)).isFalse();
  }

  @Test
  void shouldChangeThePasswordAndEndAllOtherSignIns() {
    Person laptop = elsewhere();
    String next = "staple in the rain";

    Reply wrong = ann.put("/auth/password", Map.of("password", "guess", "new_password", next));
    assertThat(wrong.status()).isEqualTo(403);
    assertThat(wrong.code()).isEqualTo("wrong_password");
    Reply common =
        ann.put(
            "/auth/password", Map.of("password", ApiFixture.PASSWORD, "new_password", "PassWord"));
    assertThat(common.code()).isEqualTo("common_password");
    assertThat(isIn(laptop)).isTrue();

    Reply changed =
        ann.put("/auth/password", Map.of("password", ApiFixture.PASSWORD, "new_password", next));

    assertThat(changed.status()).isEqualTo(204);
    api.revocations.refresh();
    assertThat(isIn(laptop)).isFalse();
    assertThat(isIn(ann)).isTrue();
    assertThat(login(ApiFixture.PASSWORD).status()).isEqualTo(401);
    assertThat(login(next).status()).isEqualTo(200);
  }

  @Test
  void shouldRefuseACommonPasswordToWhoRegisters() {
    String name = api.newName();

    Reply reply =
        api.client.call(
            null, "POST", "/auth/register", Map.of("username", name, "password", "qwertyuiop"));

    assertThat(reply.status()).isEqualTo(422);
    assertThat(reply.code()).isEqualTo("common_password");
  }
}
