package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.StreamReader;
import io.kodama.client.StreamWriter;
import io.kodama.client.TokenSupplier;
import io.kodama.client.frame.EphemeralMessage;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.StreamState;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the Java client's streamed answers and ephemeral messages against a server. */
@Tag("system")
@ExtendWith(SharedServer.Resolver.class)
@Order(SharedServer.ORDER)
class JavaClientBotsIT {

  private static String token;
  private static KodamaApi bot;
  private static String room;

  @BeforeAll
  static void start(SharedServer shared) throws Exception {
    KodamaApi api = shared.admin();
    token = shared.adminToken();
    JsonNode created = createBot(api.base());
    bot = api.as(created.get("token").asText());
    room = api.createGroup("Help", List.of(created.get("user_id").asText())).roomId();
  }

  private static JsonNode createBot(URI base) throws Exception {
    String body = "{\"username\":\"helper\",\"display_name\":\"Helper\"}";
    HttpRequest request =
        HttpRequest.newBuilder(base.resolve("/api/v1/admin/bots"))
            .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return new ObjectMapper()
          .readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    }
  }

  private static KodamaClient.Builder builder() {
    return KodamaClient.builder(bot.base(), TokenSupplier.fixed(token), "laptop");
  }

  @Test
  void shouldStreamToLateReaderAndKeepApplicationWatch() {
    StreamWriter writer = StreamWriter.start(bot, NewPost.to(room, "Early "));
    long seq = writer.post().seq();
    assertThat(writer.post().streaming()).isTrue();
    await().until(() -> bot.bots().stream(room, seq).text().equals("Early "));

    List<StreamState> states = new CopyOnWriteArrayList<>();
    List<String> events = new CopyOnWriteArrayList<>();
    try (KodamaClient client = builder().changes().connect();
        var _ = client.watch(room, event -> events.add(event.name()));
        StreamReader reader = client.readStream(room, seq, states::add)) {
      await().until(() -> reader.state().text().equals("Early ") && events.contains("watchers"));
      String rest = "木🌸 a".repeat(1_200);
      rest.chars().forEach(unit -> writer.append(String.valueOf((char) unit)));
      String whole = "Early " + rest;
      await().until(() -> states.contains(new StreamState(whole, true)));

      Post answer = writer.finish();
      assertThat(answer.message().content()).isEqualTo(whole);
      assertThat(writer.finish()).isEqualTo(answer);
      await().until(() -> states.getLast().equals(new StreamState(whole, false)));
      assertThat(states).allMatch(state -> whole.startsWith(state.text()));

      bot.bots().setStatus(room, "is thinking…", null);
      await().until(() -> events.contains("$status"));
    }
  }

  @Test
  void shouldReceiveEphemeralMessage() {
    List<EphemeralMessage> received = new CopyOnWriteArrayList<>();
    KodamaListener listener =
        new KodamaListener() {
          @Override
          public void onEphemeral(EphemeralMessage message) {
            received.add(message);
          }
        };
    try (KodamaClient client = builder().ephemeral().listener(listener).connect()) {
      String userId = client.online().toCompletableFuture().join().userId();
      String id = bot.bots().sendEphemeral(room, userId, "Only you", null, List.of());
      await().until(() -> !received.isEmpty());
      assertThat(received.getFirst().ephemeralId()).isEqualTo(id);
      assertThat(received.getFirst().content()).isEqualTo("Only you");
    }
  }
}
