package io.kodama.feature.slack.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.model.UserId;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates bots and rooms on a running server, as its administrator. */
record TestTeam(ApiUser admin) {

  static TestTeam register(Server server) {
    return of(
        server, TestServers.api(server).register("ann", ApiFixture.PASSWORD, null).accessToken());
  }

  static TestTeam of(Server server, String adminToken) {
    ValidatingApiClient client = clientOf(server);
    JsonNode user = ok(client.call(adminToken, "GET", "/users/me"));
    return new TestTeam(
        new ApiUser(
            client,
            new UserId(user.get("user_id").asLong()),
            user.get("username").asText(),
            adminToken));
  }

  static ValidatingApiClient clientOf(Server server) {
    return new ValidatingApiClient(URI.create(server.url()));
  }

  static JsonNode ok(TestResponse response) {
    assertThat(response.status()).as(response.body()).isBetween(200, 204);
    return response.json();
  }

  ApiUser createBot(Map<String, ?> fields) {
    String name = "bot" + UUID.randomUUID().toString().substring(0, 8);
    Map<String, Object> body = new HashMap<>(fields);
    body.putAll(Map.of("username", name, "display_name", name));
    JsonNode bot = ok(admin.post("/admin/bots", body));
    return new ApiUser(
        admin.client(), new UserId(bot.get("user_id").asLong()), name, bot.get("token").asText());
  }

  void setRights(ApiUser bot, String... rights) {
    ok(admin.patch("/admin/bots/" + bot.id(), Map.of("rights", List.of(rights))));
  }

  /** Returns the new channel's API path. */
  String createChannel(ApiUser... members) {
    List<String> ids = Stream.of(members).map(ApiUser::id).toList();
    return "/rooms/"
        + ok(admin.post(
                "/rooms", Map.of("room_type", "channel", "name", "general", "member_ids", ids)))
            .get("room_id")
            .asText();
  }

  void add(String room, ApiUser user) {
    ok(admin.put(room + "/members/" + user.id(), Map.of("role", "member")));
  }

  void remove(String room, ApiUser user) {
    ok(admin.delete(room + "/members/" + user.id()));
  }

  void send(String room, String... texts) {
    for (String text : texts) {
      ok(admin.post(room + "/messages", ApiFixture.newMessage(text)));
    }
  }
}
