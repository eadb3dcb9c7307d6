package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.Api;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backend of an application that has managed rooms and users. */
public record Marketplace(ApiFixture api) {

  /** Asserts that each request was rejected because only the backend may make it. */
  public static void assertManaged(TestResponse... replies) {
    assertThat(replies)
        .allSatisfy(
            reply -> {
              assertThat(reply.status()).as(reply.body()).isEqualTo(403);
              assertThat(reply.text("reason")).isEqualTo("managed");
            });
  }

  public TestResponse call(String method, String path, @Nullable Object body) {
    return api.client.call(ApiFixture.CONFIGURED_KEY, method, path, body);
  }

  public TestResponse callAs(ApiUser user, String method, String path, @Nullable Object body) {
    return callAs(ApiFixture.CONFIGURED_KEY, user, method, path, body);
  }

  public TestResponse callAs(
      String key, ApiUser user, String method, String path, @Nullable Object body) {
    return user.client()
        .exchange(method, Api.BASE + path, body, ValidatingApiClient.onBehalfOf(key, user));
  }

  /** Creates a managed user whose external ID is "id-" and the username. */
  public ApiUser createUser() {
    String name = api.newUsername();
    Map<String, Object> user =
        Map.of("username", name, "external_id", "id-" + name, "managed", true);
    assertThat(call("POST", "/admin/users", Map.of("users", List.of(user))).body())
        .contains("\"managed\":true");
    JsonNode token =
        call("POST", "/admin/tokens", Map.of("external_ids", List.of("id-" + name)))
            .json()
            .at("/tokens/0");
    return new ApiUser(
        api.client,
        new UserId(token.path("user_id").asLong()),
        name,
        token.path("access_token").asText());
  }

  public RoomId createRoom(String externalId, ApiUser... members) {
    TestResponse reply =
        postRoom(
            Map.of(
                "name",
                externalId,
                "external_id",
                externalId,
                "member_ids",
                Stream.of(members).map(ApiUser::id).toList()));
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return new RoomId(reply.json().at("/rooms/0/room_id").asLong());
  }

  public TestResponse postRoom(Map<String, Object> fields) {
    Map<String, Object> room = new HashMap<>(Map.of("room_type", "group", "managed", true));
    room.putAll(fields);
    return call("POST", "/admin/rooms", Map.of("rooms", List.of(room)));
  }
}
