package io.kodama.feature.integrations.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.Installation;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.core.api.CoreStores;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.model.DraftBuilder;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Config;
import io.kodama.platform.outbound.StandardWebhook;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests outgoing webhooks with a receiver that is sometimes unavailable. */
@Tag("system")
class OutgoingWebhookDispatcherIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Shared by the tests that allow calls to the loopback address. Each uses its own room. */
  private static Server server;

  private static Installation installation;

  private final String username = "u" + UUID.randomUUID().toString().substring(0, 8);

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> received = new CopyOnWriteArrayList<>();
  private volatile boolean rejecting;
  private HttpServer receiver;
  private volatile String secret = "";
  private String api = "";
  private String token = "";
  private String room = "";

  @BeforeAll
  static void startServer(@TempDir Path folder) throws Exception {
    TestServers.initDataDirectory(folder);
    Config config = TestServers.config(folder, Map.of("outbound.allowed-networks", "127.0.0.0/8"));
    server = Server.start(config);
    installation = Installation.open(config);
  }

  @AfterAll
  static void stopServer() throws Exception {
    installation.close();
    server.close();
  }

  @BeforeEach
  void listen() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::hear);
    receiver.start();
  }

  @AfterEach
  void stop() {
    receiver.stop(0);
    http.shutdownNow();
  }

  private void hear(HttpExchange call) throws IOException {
    byte[] body = call.getRequestBody().readAllBytes();
    var headers = call.getRequestHeaders();
    String signature =
        StandardWebhook.signature(
            StandardWebhook.key(secret),
            headers.getFirst("webhook-id"),
            headers.getFirst("webhook-timestamp"),
            body);
    boolean isRefused = rejecting;
    if (!isRefused && signature.equals(headers.getFirst("webhook-signature"))) {
      JsonNode event = JSON.readTree(body);
      received.add(event.get("type").textValue() + " " + event.at("/data/content").textValue());
    }
    call.sendResponseHeaders(isRefused ? 503 : 204, -1);
    call.close();
  }

  private JsonNode call(String method, String path, Object body) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(api + path))
              .header("Authorization", "Bearer " + token)
              .method(method, BodyPublishers.ofString(JSON.writeValueAsString(body)))
              .build();
      return JSON.readTree(http.send(request, BodyHandlers.ofString()).body());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private void open(Server at) {
    api = at.url() + "/api/v1";
    token =
        call("POST", "/auth/register", Map.of("username", username, "password", "correct horse"))
            .get("access_token")
            .textValue();
    room =
        "/rooms/"
            + call("POST", "/rooms", Map.of("room_type", "group", "name", "Tea"))
                .get("room_id")
                .textValue();
    String url = "http://127.0.0.1:%d/chat".formatted(receiver.getAddress().getPort());
    JsonNode added = call("POST", room + "/outgoing-webhooks", Map.of("url", url));
    secret = added.get("secret").textValue();
  }

  private void send(String text) {
    call(
        "POST",
        room + "/messages",
        Map.of("client_id", UUID.randomUUID().toString(), "content", text));
  }

  private JsonNode webhook() {
    return call("GET", room + "/outgoing-webhooks", Map.of()).at("/listeners/0");
  }

  @Test
  void shouldDeliverEventsInOrderAfterReceiverOutage() {
    rejecting = true;
    open(server);

    send("one");
    await().until(() -> webhook().has("error"));
    assertThat(webhook().get("error").textValue()).startsWith("503");
    send("two");
    send("three");
    rejecting = false;
    await().until(() -> !received.isEmpty() || skipBackoff());
    await()
        .until(
            () ->
                received.equals(
                    List.of(
                        "message.created one", "message.created two", "message.created three")));

    call("PATCH", room + "/messages/2", Map.of("content", "two and a half"));
    await().until(() -> received.contains("message.changed two and a half"));
    assertThat(webhook().has("error")).isFalse();
  }

  /**
   * Makes a webhook that is waiting for a retry due immediately. Returns false while a delivery is
   * running.
   */
  private static boolean skipBackoff() {
    OutgoingWebhookStore webhooks =
        new OutgoingWebhookStore(installation.stores().database(), null);
    Instant now = Instant.now();
    // Later than the first retries, and earlier than the end of a running delivery's lease.
    Instant later = now.plusSeconds(60);
    Optional<OutgoingWebhookStore.LeasedWebhook> task =
        webhooks.leaseNext(later, later, new WebhookDeliverySlots().excluded());
    task.ifPresent(taken -> webhooks.release(taken, now));
    return task.isPresent();
  }

  @Test
  void shouldKeepEventsUndeliveredAfterOneDay() {
    rejecting = true;
    open(server);

    sendTwoDaysAgo("too late");
    await().until(() -> webhook().get("untold").longValue() == 1);
    rejecting = false;
    send("on time");
    await().until(() -> received.equals(List.of("message.created on time")));

    String undelivered =
        room
            + "/outgoing-webhooks/"
            + webhook().get("listener_id").textValue()
            + "/failed-deliveries";
    JsonNode one = call("GET", undelivered, Map.of()).at("/untold/0");
    assertThat(one.get("seq").longValue()).isEqualTo(1);
    assertThat(one.get("error").textValue()).startsWith("503");
    call("POST", undelivered, Map.of());
    await().until(() -> received.contains("message.created too late"));
    await().until(() -> webhook().get("untold").longValue() == 0);
  }

  private void sendTwoDaysAgo(String text) {
    CoreStores stores = installation.stores();
    RoomId id = RoomId.parse(room.substring(room.lastIndexOf('/') + 1)).orElseThrow();
    new PostgresMessageStore(stores.database(), installation.ids())
        .append(
            List.of(
                new DraftBuilder(
                        id,
                        stores.users().findCredentials(username).orElseThrow().user().userId(),
                        text,
                        Instant.now().minus(Duration.ofDays(2)))
                    .build()));
  }

  @Test
  void shouldBlockPrivateNetworksByDefault(@TempDir Path folder) throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server strict = Server.start(TestServers.config(folder, Map.of()))) {
      open(strict);

      send("one");

      await().until(() -> webhook().has("error"));
      assertThat(webhook().get("error").textValue()).contains("outbound.allowed-networks");
      assertThat(received).isEmpty();
    }
  }
}
