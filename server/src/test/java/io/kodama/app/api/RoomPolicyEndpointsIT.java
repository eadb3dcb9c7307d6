package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SharedRows;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rules.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Calls every writing endpoint of a room as a member of an archived one. The policy must reject
 * each call.
 */
class RoomPolicyEndpointsIT {
  private static final String ROOM = "/rooms/:room_id";

  /** Regular expressions for the rest of the path, with the reason. */
  private static final Map<String, String> EXEMPT = SharedRows.ROOM_POLICY_EXEMPTIONS.map();

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser member = api.createUser();
  private final ApiUser bot = api.createBot("read", "write");
  private final String room = "/rooms/" + api.createGroup(owner, member, bot);

  @Test
  void shouldApplyThePolicyToEveryWritingEndpoint() {
    assertThat(bot.post(room + "/streams", body()).status()).isEqualTo(201);
    assertThat(bot.post(room + "/streams/1/finish", body()).status()).isEqualTo(200);
    owner.patch(room, Map.of("archived", true));
    List<String> rules = Stream.of(Rule.values()).map(Rule::text).toList();

    assertThat(api.endpoints())
        .filteredOn(
            endpoint -> endpoint.path().startsWith(ROOM) && !endpoint.method().matches("GET|HEAD"))
        .filteredOn(
            endpoint ->
                EXEMPT.keySet().stream().noneMatch(rest -> endpoint.path().matches(ROOM + rest)))
        .isNotEmpty()
        .allSatisfy(
            endpoint ->
                assertThat(call(endpoint).body())
                    .as("Check a RoomAction, or add an exemption")
                    .containsAnyOf(rules.toArray(String[]::new)));
  }

  @Test
  void shouldReturnTheReasonOfABrokenRule() {
    owner.patch(room, Map.of("posts_from", "admins"));
    assertThat(member.post(room + "/messages", ApiFixture.newMessage("a")).text("reason"))
        .isEqualTo("announcement");

    owner.patch(room, Map.of("archived", true));
    assertThat(owner.post(room + "/messages", ApiFixture.newMessage("a")).text("reason"))
        .isEqualTo("archived");
  }

  private TestResponse call(Endpoint endpoint) {
    ApiUser caller = endpoint.permission() == Permission.WRITE ? bot : member;
    String path =
        endpoint
            .path()
            .replace(ROOM, room)
            .replace(":user_id", owner.id())
            .replaceAll(":\\w+", "1");
    Map<String, String> headers = new HashMap<>(ValidatingApiClient.authorization(caller.token()));
    headers.putAll(
        Map.of("Tus-Resumable", "1.0.0", "Upload-Length", "1", "Content-Type", "application/json"));
    return api.client.exchange(
        endpoint.method(),
        Api.BASE + path,
        switch (endpoint.method()) {
          case "DELETE" -> null;
          case "PATCH" -> Map.of("content", "a"); // the other fields are read-only
          default -> body();
        },
        headers);
  }

  /** Returns the required fields of all endpoints. */
  private Map<String, Object> body() {
    return Map.of(
        "client_id",
        UUID.randomUUID().toString(),
        "content",
        "a",
        "text",
        "a",
        "offset",
        0,
        "options",
        List.of(0),
        "user_id",
        owner.id(),
        "button_token",
        "a",
        "button_id",
        "a",
        "retention_days",
        1);
  }
}
