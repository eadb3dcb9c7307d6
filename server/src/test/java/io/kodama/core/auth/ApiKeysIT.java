package io.kodama.core.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.LogLines;
import io.kodama.app.api.ApiClient;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.core.auth.ApiKeys.Creation;
import io.kodama.core.store.Right;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests API keys for applications. */
class ApiKeysIT {

  private final ApiFixture api = ApiFixture.shared();

  private String key(String name) {
    if (api.apiKeys.create(name) instanceof Creation.Created(String key)) {
      return key;
    }
    throw new AssertionError(name);
  }

  @Test
  void shouldLetAnApplicationInUntilItsKeyIsRevoked() {
    String name = "shop-" + api.newName();
    String key = key(name);
    assertThat(key).startsWith("kdm_");
    assertThat(api.client.call(key, "GET", "/stats").status()).isEqualTo(200);

    assertThat(api.apiKeys.revoke(name)).isTrue();

    await().until(() -> api.client.call(key, "GET", "/stats").status() == 401);
  }

  @Test
  void shouldTellTheLogOfKeysThatWereMadeAndRevoked() {
    api.apiKeyWatch.look();
    String name = "shop-" + api.newName();
    try (LogLines log = new LogLines()) {
      key(name);
      api.apiKeyWatch.look();
      api.apiKeyWatch.look();
      api.apiKeys.revoke(name);
      api.apiKeyWatch.look();

      assertThat(log.all())
          .filteredOn(line -> line.contains(name))
          .containsExactly("new API key " + name, "revoked API key " + name);
    }
  }

  @Test
  void shouldTakeTheKeyThatWasConfiguredWhateverItLooksLike() {
    assertThat(ApiFixture.CONFIGURED_KEY).contains(".");

    assertThat(api.client.call(ApiFixture.CONFIGURED_KEY, "GET", "/stats").status()).isEqualTo(200);
  }

  @Test
  void shouldSignUpThroughAnApplication() {
    Map<String, String> account = Map.of("username", api.newName(), "password", "a good password");

    Reply reply = api.client.call(ApiFixture.CONFIGURED_KEY, "POST", "/auth/register", account);

    assertThat(reply.status()).isEqualTo(201);
  }

  private Reply inNameOf(
      String key, Person person, String method, String path, @Nullable Object body) {
    Map<String, String> headers = new HashMap<>(ApiClient.authorization(key));
    headers.put("Kodama-User", person.id());
    return api.client.exchange(method, "/api/v1" + path, body, headers);
  }

  @Test
  void shouldRunAChatInTheNameOfPeople() {
    String key = key("shop-" + api.newName());
    Person seller = api.person();
    Person customer = api.person();
    RoomId room = api.group(seller);
    String path = "/rooms/" + room;

    assertThat(
            inNameOf(
                    key,
                    seller,
                    "PUT",
                    path + "/members/" + customer.id(),
                    Map.of("role", "member"))
                .status())
        .isEqualTo(204);
    assertThat(
            inNameOf(key, seller, "POST", path + "/messages", ApiFixture.message("It has shipped"))
                .status())
        .isEqualTo(202);

    await()
        .until(
            () ->
                inNameOf(key, customer, "GET", path + "/messages", null)
                    .json()
                    .at("/messages/0/content")
                    .asText()
                    .equals("It has shipped"));
    assertThat(api.client.call(key, "GET", path + "/messages").status()).isEqualTo(403);
    assertThat(inNameOf(key, api.person(), "GET", path, null).status()).isEqualTo(404);
    assertThat(inNameOf(seller.token(), customer, "GET", "/users/me", null).json().at("/user_id"))
        .as("a person speaks for nobody else")
        .hasToString("\"" + seller.id() + "\"");
  }

  @Test
  void shouldDoNoMoreThanAKeyMay() {
    String name = "reader-" + api.newName();
    if (!(api.apiKeys.create(name, Set.of(Right.READ)) instanceof Creation.Created(String key))) {
      throw new AssertionError(name);
    }
    Person person = api.person();
    Object users = Map.of("users", List.of(Map.of("username", api.newName())));

    assertThat(api.client.call(key, "GET", "/stats").status()).isEqualTo(200);
    assertThat(inNameOf(key, person, "GET", "/rooms", null).status()).isEqualTo(200);
    assertThat(api.client.call(key, "POST", "/admin/users", users).status()).isEqualTo(403);
    assertThat(inNameOf(key, person, "POST", "/rooms", Map.of("room_type", "group")).status())
        .isEqualTo(403);
  }

  @Test
  void shouldMakeNothingTwiceThatHasAnIdOfTheApplication() {
    String key = ApiFixture.CONFIGURED_KEY;
    String id = "customer-" + api.newName();
    String username = api.newName();
    Map<String, String> wanted =
        Map.of("username", username, "display_name", "Ann", "external_id", id);
    String user = made(key, "users", wanted, "user_id");

    Map<String, String> renamed =
        Map.of("username", username + "2", "display_name", "Ann Lee", "external_id", id);
    assertThat(made(key, "users", renamed, "user_id")).isEqualTo(user);
    assertThat(
            api.client
                .call(api.person().token(), "GET", "/users/" + user)
                .json()
                .at("/display_name"))
        .hasToString("\"Ann Lee\"");
    assertThat(
            api.client
                .call(
                    key,
                    "POST",
                    "/admin/users",
                    Map.of(
                        "users",
                        List.of(Map.of("username", username, "external_id", "other-" + id))))
                .status())
        .as("somebody else's name")
        .isEqualTo(422);

    Map<String, Object> room =
        Map.of(
            "room_type", "group", "name", "Order", "member_ids", List.of(user), "external_id", id);
    String first = made(key, "rooms", room, "room_id");
    List<String> again =
        IntStream.range(0, 8)
            .parallel()
            .mapToObj(i -> made(key, "rooms", room, "room_id"))
            .distinct()
            .toList();
    assertThat(again).containsExactly(first);

    Map<String, Object> fresh =
        Map.of("room_type", "group", "member_ids", List.of(user), "external_id", id + "-2");
    assertThat(
            IntStream.range(0, 8)
                .parallel()
                .mapToObj(i -> made(key, "rooms", fresh, "room_id"))
                .distinct())
        .as("eight at the same time")
        .hasSize(1);
  }

  private String made(String key, String kind, Object wanted, String field) {
    Reply reply = api.client.call(key, "POST", "/admin/" + kind, Map.of(kind, List.of(wanted)));
    assertThat(reply.status()).as(reply.toString()).isEqualTo(201);
    return reply.json().at("/" + kind + "/0/" + field).asText();
  }
}
