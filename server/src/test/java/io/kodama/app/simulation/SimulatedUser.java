package io.kodama.app.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.PlainApiClient.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A user who keeps one session for the whole simulation. Calls fail unless they succeed with 2xx.
 */
final class SimulatedUser {

  static final String PASSWORD = "a good password";

  private final SimulatedServer server;
  private Response session;
  private int refreshedOn;

  SimulatedUser(SimulatedServer server, String username, Map<String, ?> otherFields) {
    this.server = server;
    Map<String, Object> body = new HashMap<>(otherFields);
    body.putAll(Map.of("username", username, "password", PASSWORD, "device_id", "laptop"));
    session = server.api().call("POST", "/auth/register", null, body);
    refreshedOn = server.day();
  }

  String id() {
    return session.requireSuccess().at("/user/user_id").asText();
  }

  String token() {
    if (refreshedOn != server.day()) {
      session =
          server
              .api()
              .call(
                  "POST",
                  "/auth/refresh",
                  null,
                  Map.of("refresh_token", session.text("refresh_token")));
      refreshedOn = server.day();
    }
    return session.text("access_token");
  }

  Response call(String method, String path, @Nullable Map<String, ?> body) {
    Response response = server.api().call(method, path, token(), body);
    assertThat(response.status())
        .as("day %d, %s %s: %s", server.day(), method, path, response.body())
        .isBetween(200, 299);
    return response;
  }

  Response call(String method, String path) {
    return call(method, path, null);
  }

  JsonNode get(String path) {
    return call("GET", path).body();
  }

  String createRoom(String name, SimulatedUser member) {
    return call(
            "POST",
            "/rooms",
            Map.of("room_type", "group", "name", name, "member_ids", List.of(member.id())))
        .text("room_id");
  }

  Response tryUpload(String room, String content) {
    return server
        .api()
        .send(
            "POST",
            "/rooms/" + room + "/files?name=notes.txt",
            token(),
            content.getBytes(UTF_8),
            Map.of("Content-Type", "text/plain"));
  }

  String upload(String room, String content) {
    return tryUpload(room, content).text("file_id");
  }

  /** Sends a message and returns it as it was stored. */
  JsonNode send(String room, Map<String, ?> fields) {
    String clientId = UUID.randomUUID().toString();
    Map<String, Object> body = new HashMap<>(fields);
    body.put("client_id", clientId);
    call("POST", "/rooms/" + room + "/messages", body);
    return get("/rooms/" + room + "/messages?limit=5").findParents("client_id").stream()
        .filter(message -> message.get("client_id").asText().equals(clientId))
        .findFirst()
        .orElseThrow();
  }

  static String path(JsonNode message) {
    return "/rooms/" + message.get("room_id").asText() + "/messages/" + message.get("seq");
  }
}
