package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;

/** A signed-in long polling session that receives only when it is asked to. */
final class PollingClient implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final GatewayFixture fixture;
  private final String session;
  private int sends;
  private int position;

  PollingClient(GatewayFixture fixture, UserId user) {
    this.fixture = fixture;
    this.session = put("open", "").substring("open ".length());
    sendFrames(
        "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"polling\"}"
            .formatted(fixture.token(user)));
    receive("welcome");
  }

  /** Sends the messages in one request. */
  void send(RoomId room, List<String> contents) {
    sendFrames(
        contents.stream()
            .map(
                one ->
                    "{\"type\":\"send\",\"room_id\":\"%s\",\"client_id\":\"%s\",\"content\":\"%s\"}"
                        .formatted(room, UUID.randomUUID(), one))
            .toArray(String[]::new));
  }

  private void sendFrames(String... frames) {
    sends++;
    String response =
        put("session", "send " + sends + " " + session + "\n" + String.join("\n", frames));
    assertThat(response).isEqualTo("sent " + sends);
  }

  /** Receives until a frame of this type arrives, and confirms the position. */
  void receive(String type) {
    List<String> lines;
    do {
      lines = put("session", "wait " + position + " " + session).lines().toList();
      assertThat(lines.getFirst()).startsWith("frames");
      position += lines.size() - 1;
    } while (lines.stream().noneMatch(line -> line.startsWith("{\"type\":\"" + type + '"')));
    put("session", "read " + position + " " + session);
  }

  private String put(String target, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(fixture.url.resolve("/ws?polling=" + target))
            .timeout(GatewayFixture.TIMEOUT)
            .PUT(HttpRequest.BodyPublishers.ofString(body))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
  }

  @Override
  public void close() {
    put("session", "close 0 " + session);
    http.shutdownNow();
  }
}
