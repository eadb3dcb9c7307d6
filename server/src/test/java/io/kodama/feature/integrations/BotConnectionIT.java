package io.kodama.feature.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.Server;
import io.kodama.app.SharedServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a bot's WebSocket connection to a real server. */
@Tag("system")
@ExtendWith(SharedServer.Resolver.class)
@Order(SharedServer.ORDER)
class BotConnectionIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http = HttpClient.newHttpClient();

  private static final class RecordingListener implements WebSocket.Listener {

    final List<String> received = new CopyOnWriteArrayList<>();
    final AtomicInteger closed = new AtomicInteger();
    private final StringBuilder frame = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      frame.append(part);
      if (last) {
        received.add(frame.toString());
        frame.setLength(0);
      }
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
      closed.set(code);
      return null;
    }

    private boolean hasHeard(String what) {
      return received.stream().anyMatch(text -> text.contains(what));
    }
  }

  private JsonNode post(String url, String token, Map<String, ?> body) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url))
              .header("Authorization", "Bearer " + token)
              .POST(BodyPublishers.ofString(JSON.writeValueAsString(body)))
              .build();
      return JSON.readTree(http.send(request, BodyHandlers.ofString()).body());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private WebSocket connect(Server server, String token, RecordingListener listener) {
    URI url = URI.create(server.url().toString().replaceFirst("^http", "ws") + "/ws");
    WebSocket socket = http.newWebSocketBuilder().buildAsync(url, listener).join();
    socket.sendText(
        "{\"type\":\"hello\",\"token\":\"%s\",\"device_id\":\"program\"}".formatted(token), true);
    return socket;
  }

  @Test
  void shouldReceiveAndSendUntilTokenIsRevoked(SharedServer shared) {
    Server server = shared.server();
    String api = server.url() + "/api/v1";
    String token = shared.adminToken();
    JsonNode bot =
        post(api + "/admin/bots", token, Map.of("username", "deploy", "display_name", "Deploy"));
    String user = bot.get("user_id").textValue();
    String room =
        post(
                api + "/rooms",
                token,
                Map.of("room_type", "group", "name", "Ship", "member_ids", List.of(user)))
            .get("room_id")
            .textValue();

    RecordingListener listener = new RecordingListener();
    WebSocket socket = connect(server, bot.get("token").textValue(), listener);
    await().until(() -> listener.hasHeard("\"welcome\""));
    socket.sendText(
        """
          {"type":"send","room_id":"%s","client_id":"0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f","content":"ready"}"""
            .formatted(room),
        true);
    await().until(() -> listener.hasHeard("\"ready\""));

    post(api + "/admin/bots/" + user + "/token", token, Map.of());
    await().until(() -> listener.closed.get() == 4401);

    RecordingListener late = new RecordingListener();
    connect(server, bot.get("token").textValue(), late);
    await().until(() -> late.closed.get() == 4401);
    assertThat(late.received).isEmpty();
  }
}
