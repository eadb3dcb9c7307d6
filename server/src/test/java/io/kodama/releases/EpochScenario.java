package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.rest.ApiJson;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The part of a {@link ReleaseScenario} with two database epochs, and a room that has one message
 * from each. Clients store an epoch to detect a restore.
 */
record EpochScenario(ReleaseScenario scene, ArchiveDatabase database) {

  private static final String USER = "traveling";
  private static final String ROOM = "epoch room";

  void run() throws SQLException {
    scene.signUpUnlisted(USER);
    String room = scene.room(USER, "group", "Notes");
    scene.store(ROOM, room);
    scene.post(USER, room, Map.of("content", "Before the restart"));
    scene.store("first epoch", database.value("SELECT current_epoch()"));
    // A restart of PostgreSQL has the same effect: no stored instance equals the running one.
    database.execute(
        """
        UPDATE database_epochs SET instance = instance # 1;
        UPDATE rooms SET written_instance = written_instance # 1;
        """);
    scene.post(USER, room, Map.of("content", "After the restart"));
    scene.store("second epoch", database.value("SELECT current_epoch()"));
  }

  static void verify(UpgradedServer server) {
    server.send(USER, server.stored(ROOM), "After the upgrade").requireSuccess();

    assertThat(survivingSeq(server, server.stored("first epoch"))).isOne();
    assertThat(survivingSeq(server, server.stored("second epoch"))).isEqualTo(2);
  }

  /** Returns the last message of the room that a client from this epoch can keep. */
  private static long survivingSeq(UpgradedServer server, String epoch) {
    JsonNode welcome =
        firstFrame(
            server.calls(),
            Map.of(
                "type", "hello", "token", server.token(USER), "device_id", epoch, "epoch", epoch));
    assertThat(welcome.has("epoch_lost")).as("%s", welcome).isFalse();
    JsonNode room = welcome.requiredAt("/surviving_rooms/0");
    assertThat(room.get("room_id").asText()).isEqualTo(server.stored(ROOM));
    return room.get("last_seq").asLong();
  }

  private static JsonNode firstFrame(PlainApiClient calls, Map<String, ?> hello) {
    CompletableFuture<String> received = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          private final StringBuilder text = new StringBuilder();

          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
              received.complete(text.toString());
            }
            return WebSocket.Listener.super.onText(socket, data, last);
          }
        };
    URI url = URI.create("ws://" + calls.server().getAuthority() + "/ws");
    WebSocket socket = calls.http().newWebSocketBuilder().buildAsync(url, listener).join();
    try {
      socket.sendText(new String(PlainApiClient.json(hello), StandardCharsets.UTF_8), true).join();
      String frame = received.orTimeout(1, TimeUnit.MINUTES).join();
      return ApiJson.read(frame.getBytes(StandardCharsets.UTF_8), JsonNode.class);
    } finally {
      socket.abort();
    }
  }
}
