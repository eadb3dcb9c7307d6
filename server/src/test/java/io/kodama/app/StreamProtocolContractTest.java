package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.call.CallClient;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.streams.TestStream;
import io.kodama.model.EventName;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests streams through the HTTP API and the WebSockets of whole servers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StreamProtocolContractTest {

  protected Server first;

  /** Serves the readers and some appends. It can be the same as {@link #first}. */
  protected Server second;

  protected TestStream stream;

  private String adminToken;
  private ApiUser admin;

  @BeforeEach
  void startStream() {
    if (adminToken == null) {
      adminToken = TestServers.api(first).register("admin", "a good password", null).accessToken();
    }
    ValidatingApiClient client = client(first);
    admin = user(client.call(adminToken, "GET", "/users/me"), adminToken);
    ApiUser bot = createBot();
    String room = TestServers.api(first).as(adminToken).createChannel("Answers").roomId();
    admin.put("/rooms/" + room + "/members/" + bot.id(), Map.of("role", "member"));
    stream = TestStream.start(bot, RoomId.parse(room).orElseThrow());
  }

  @Test
  void shouldSendPiecesOnlyToMembersAndThenTheFinalText() throws IOException {
    stream.append(0, "So far\ud83c");
    try (CallClient member = watch(adminToken);
        CallClient outsider = watch(createOutsider())) {
      assertThat(on(second).text()).isEqualTo("So far");
      publish(member, "$stream");
      assertThat(member.nextError()).isEqualTo("bad_request");

      String rest = "\udf38!" + "🌸".repeat(1_000);
      on(second).append(7, rest);
      StringBuilder seen = new StringBuilder("So far");
      while (seen.length() < 7 + rest.length()) {
        JsonNode data = nextEvent(member).get("data");
        assertThat(data.get("offset").asInt()).isEqualTo(seen.length());
        assertThat(ApiJson.write(data).length).isLessThan(4096);
        assertThat(ApiJson.isText(data.get("text").asText())).isTrue();
        seen.append(data.get("text").asText());
      }
      stream.bot().put("/rooms/" + stream.room() + "/bot-status", Map.of("text", "is thinking"));
      assertThat(nextEvent(member).get("data")).hasToString("{\"text\":\"is thinking\"}");
      publish(member, "marker");

      assertThat(nextEvent(outsider).get("name").asText()).isEqualTo("marker");
      assertThat(stream.finish().text("content")).isEqualTo(seen.toString()).endsWith(rest);
    }
  }

  protected TestStream on(Server server) {
    return stream.as(stream.bot().withClient(client(server)));
  }

  private static ValidatingApiClient client(Server server) {
    return new ValidatingApiClient(URI.create(server.url()));
  }

  private ApiUser user(TestResponse profile, String token) {
    UserId id = UserId.parse(profile.text("user_id")).orElseThrow();
    return new ApiUser(client(first), id, profile.text("username"), token);
  }

  private ApiUser createBot() {
    String name = "bot" + UUID.randomUUID().toString().substring(0, 8);
    TestResponse bot =
        admin.post(
            "/admin/bots",
            Map.of("username", name, "display_name", name, "rights", List.of("read", "write")));
    return user(bot, bot.text("token"));
  }

  private String createOutsider() {
    Map<String, Object> users = Map.of("users", List.of(Map.of("username", "outsider")));
    List<String> ids = admin.post("/admin/users", users).fieldValues("users", "user_id");
    return admin
        .post("/admin/tokens", Map.of("user_ids", ids))
        .fieldValues("tokens", "access_token")
        .getFirst();
  }

  private CallClient watch(String token) throws IOException {
    CallClient socket = new CallClient(URI.create(second.url()), token, "laptop");
    socket.connection().sendText("{\"type\":\"watch\",\"room_ids\":[\"" + stream.room() + "\"]}");
    socket.next("event");
    return socket;
  }

  private void publish(CallClient socket, String name) throws IOException {
    socket
        .connection()
        .sendText(
            "{\"type\":\"event\",\"room_id\":\"%s\",\"name\":\"%s\",\"data\":1}"
                .formatted(stream.room(), name));
  }

  private static JsonNode nextEvent(CallClient socket) {
    JsonNode event = socket.next("event");
    return event.get("name").asText().equals(EventName.WATCHERS) ? nextEvent(socket) : event;
  }
}
