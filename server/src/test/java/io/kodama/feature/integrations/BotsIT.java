package io.kodama.feature.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.integrations.bots.BotClient;
import io.kodama.feature.integrations.bots.TestBotClients;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.outbound.StandardWebhook;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests bots, using a real HTTP server as the bot's endpoint. */
class BotsIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser root = api.admin();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String path = "/rooms/" + room;

  private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
  private final CountDownLatch end = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private HttpServer botServer;
  private volatile String secret = "";
  private volatile int status = 200;
  private volatile String responseBody = "";

  @BeforeEach
  void listen() throws IOException {
    botServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    botServer.createContext("/", this::handleRequest);
    botServer.setExecutor(threads);
    botServer.start();
  }

  @AfterEach
  void stop() {
    end.countDown();
    botServer.stop(0);
    threads.close();
  }

  private String url(String place) {
    return "http://127.0.0.1:%d%s".formatted(botServer.getAddress().getPort(), place);
  }

  private void handleRequest(HttpExchange call) throws IOException {
    byte[] body = call.getRequestBody().readAllBytes();
    var headers = call.getRequestHeaders();
    String signature =
        StandardWebhook.signature(
            StandardWebhook.key(secret),
            headers.getFirst("webhook-id"),
            headers.getFirst("webhook-timestamp"),
            body);
    if (!signature.equals(headers.getFirst("webhook-signature"))) {
      call.sendResponseHeaders(401, -1);
      call.close();
      return;
    }
    requests.add(JSON.readTree(body));
    switch (call.getRequestURI().getPath()) {
      case "/late" -> {
        try {
          end.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      case "/elsewhere" -> call.getResponseHeaders().add("Location", url("/"));
      default -> {}
    }
    byte[] said = responseBody.getBytes(StandardCharsets.UTF_8);
    call.sendResponseHeaders(status, said.length == 0 ? -1 : said.length);
    call.getResponseBody().write(said);
    call.close();
  }

  private ApiUser createBot(String place, String... rights) {
    String name = api.newUsername();
    TestResponse created =
        root.post(
            "/admin/bots",
            Map.of(
                "username",
                name,
                "display_name",
                "Deploy",
                "url",
                url(place),
                "rights",
                rights.length == 0 ? List.of("read", "write") : List.of(rights),
                "commands",
                List.of(Map.of("name", "deploy", "hint", "[where]"))));
    assertThat(created.status()).as(created.body()).isEqualTo(201);
    secret = created.text("secret");
    UserId id = UserId.parse(created.text("user_id")).orElseThrow();
    assertThat(ann.put(path + "/members/" + id, Map.of("role", "member")).status()).isEqualTo(204);
    return new ApiUser(api.client, id, name, created.text("token"));
  }

  private TestResponse runCommand(ApiUser person) {
    return person.post(path + "/commands", Map.of("name", "deploy", "text", "to staging"));
  }

  private static Map<String, Object> message(String content, Object buttons) {
    return Map.of(
        "client_id", UUID.randomUUID().toString(), "content", content, "buttons", buttons);
  }

  /** Waits for the message with this sequence number and returns it. */
  private JsonNode awaitMessage(int seq) {
    await().until(() -> ann.get(path + "/messages/" + seq).status() == 200);
    return ann.get(path + "/messages/" + seq).json();
  }

  @Test
  void shouldReturnCommandResponseOnlyToCaller() {
    ApiUser bot = createBot("/");
    JsonNode listed = ann.get(path + "/commands").json().at("/commands/0");
    assertThat(listed.get("name").textValue()).isEqualTo("deploy");
    assertThat(listed.get("hint").textValue()).isEqualTo("[where]");
    assertThat(listed.get("user_id").textValue()).isEqualTo(bot.id());

    responseBody = "{\"text\":\"On its way\"}";
    assertThat(runCommand(ann).text("text")).isEqualTo("On its way");

    JsonNode request = requests.getFirst();
    assertThat(request.get("type").textValue()).isEqualTo("command");
    assertThat(request.get("data"))
        .isEqualTo(
            JSON.valueToTree(
                Map.of(
                    "room_id", room.toString(),
                    "user_id", ann.id(),
                    "username", ann.username(),
                    "display_name", ann.username(),
                    "command", "deploy",
                    "text", "to staging")));
    responseBody = "";
    assertThat(runCommand(ann).body()).isEqualTo("{}");
    assertThat(ann.get(path + "/messages").json().get("messages")).isEmpty();
  }

  @Test
  void shouldCountBotCallsByOutcome() {
    createBot("/");

    assertIncrements("kodama_bot_calls_total{outcome=\"responded\"}", () -> runCommand(ann));
    status = 500;
    assertIncrements("kodama_bot_calls_total{outcome=\"failed\"}", () -> runCommand(ann));
  }

  @Test
  void shouldCountIncomingWebhookRequestsByOutcome() {
    String url = ann.post(path + "/webhooks", Map.of("name", "Alarms")).text("url");
    String webhook = url.substring(url.indexOf("/webhooks/"));

    assertIncrements(
        "kodama_webhooks_incoming_total{outcome=\"accepted\"}",
        () -> ann.post(webhook, Map.of("text", "Disk full")));
    assertIncrements(
        "kodama_webhooks_incoming_total{outcome=\"rejected\"}",
        () -> ann.post(webhook, Map.of("text", "")));
  }

  /** Other tests share the counters, so the increment can be more than one. */
  private void assertIncrements(String series, Runnable action) {
    double before = count(series);
    action.run();
    assertThat(count(series)).as(series).isGreaterThan(before);
  }

  private double count(String series) {
    return api.metrics
        .scrape()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .sum();
  }

  @Test
  void shouldPostPublicCommandResponseToRoom() {
    ApiUser bot = createBot("/");
    responseBody =
        """
        {"text": "Deploying", "to": "room", "buttons": [{"id": "stop", "label": "Stop", "style": "danger"}]}""";

    assertThat(runCommand(ann).body()).isEqualTo("{}");

    JsonNode message = awaitMessage(1);
    assertThat(message.get("user_id").textValue()).isEqualTo(bot.id());
    assertThat(message.at("/buttons/0/style").textValue()).isEqualTo("danger");
  }

  @Test
  void shouldSendButtonPressToBotAndUpdateMessage() {
    ApiUser bot = createBot("/");
    List<Map<String, String>> buttons = List.of(Map.of("id", "take/it", "label", "Take it"));
    assertThat(bot.post(path + "/messages", message("Disk full", buttons)).status()).isEqualTo(202);
    assertThat(awaitMessage(1).at("/buttons/0/label").textValue()).isEqualTo("Take it");

    responseBody = "{\"text\":\"Thank you\",\"message\":{\"content\":\"Ann takes care of it\"}}";
    String button = path + "/messages/1/buttons/take%2Fit";
    assertThat(ann.post(button).text("text")).isEqualTo("Thank you");

    JsonNode data = requests.getFirst().get("data");
    assertThat(data.get("button").textValue()).isEqualTo("take/it");
    assertThat(data.get("label").textValue()).isEqualTo("Take it");
    assertThat(data.get("content").textValue()).isEqualTo("Disk full");
    assertThat(data.get("user_id").textValue()).isEqualTo(ann.id());
    assertThat(data.get("message_id").textValue())
        .isEqualTo(awaitMessage(1).get("message_id").textValue());
    JsonNode changed = awaitMessage(1);
    assertThat(changed.get("content").textValue()).isEqualTo("Ann takes care of it");
    assertThat(changed.has("buttons")).isFalse();
    assertThat(changed.get("rev").longValue()).isEqualTo(1);
    assertThat(ann.post(button).status()).isEqualTo(404);
  }

  @Test
  void shouldReportInvalidBotResponse() {
    createBot("/");
    status = 500;
    responseBody = "out of disk";
    TestResponse failed = runCommand(ann);
    assertFailed(failed, "500 out of disk");
    assertThat(failed.text("reason")).isEqualTo("bot_error");
    status = 200;
    assertFailed(runCommand(ann), "JSON");
    for (String wrong :
        List.of(
            "{\"text\":1}",
            "{\"to\":\"everybody\"}",
            "{\"to\":\"room\"}",
            "{\"to\":\"room\",\"text\":\"x\",\"buttons\":[{}]}",
            "{\"to\":\"room\",\"text\":\"" + "x".repeat(4_001) + "\"}")) {
      responseBody = wrong;
      assertFailed(runCommand(ann), "");
    }
    secret = "whsec_AAAA";
    responseBody = "";
    assertFailed(runCommand(ann), "401");
  }

  private static void assertFailed(TestResponse reply, String reason) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(502);
    assertThat(reply.code()).isEqualTo("bot_failed");
    assertThat(reply.text("detail")).contains(reason);
  }

  @Test
  void shouldTimeOutSlowBot() {
    createBot("/late");

    try (BotClient botClient =
        TestBotClients.withTimeout(Duration.ofMillis(100), ApiFixture.LOOPBACK)) {
      assertFailed(
          runCommand(ann.withClient(api.serveWith(options -> options.botClient = botClient))),
          "100 ms");
    }
  }

  @Test
  @Tag("long")
  void shouldTimeOutABotAfterFiveSecondsByDefault() {
    createBot("/late");

    try (BotClient botClient = new BotClient(ApiFixture.LOOPBACK, InstantSource.system())) {
      assertFailed(
          runCommand(ann.withClient(api.serveWith(options -> options.botClient = botClient))),
          "5000 ms");
    }
  }

  @Test
  void shouldNotFollowRedirectFromBot() {
    createBot("/elsewhere");
    status = 307;

    assertFailed(runCommand(ann), "307");
    assertThat(requests).hasSize(1);
  }

  /** This server may call 127.0.0.1, but no other private address. */
  @Test
  void shouldNotCallPrivateAddressUnlessAllowed() throws IOException {
    String bot = "/admin/bots/" + createBot("/").id();
    HttpServer inside = HttpServer.create(new InetSocketAddress("127.0.0.2", 0), 0);
    inside.createContext("/", this::handleRequest);
    inside.start();
    try {
      String url = "http://127.0.0.2:%d/".formatted(inside.getAddress().getPort());
      assertThat(root.patch(bot, Map.of("url", url)).status()).isEqualTo(200);

      assertFailed(runCommand(ann), "outbound.allowed-networks");
      assertThat(requests).isEmpty();
    } finally {
      inside.stop(0);
    }
  }

  @Test
  void shouldLimitBotToMemberOperations() {
    ApiUser bot = createBot("/");
    ApiUser ben = api.createUser();
    RoomId other = api.createGroup(ben);

    assertThat(bot.get("/users/me").json().get("bot").booleanValue()).isTrue();
    assertThat(bot.get("/rooms").fieldValues("rooms", "room_id")).containsExactly(room.toString());
    assertThat(bot.get("/rooms/" + other + "/messages").status()).isEqualTo(404);
    assertThat(bot.get("/admin/users").status()).isEqualTo(403);
    assertThat(bot.post("/rooms", Map.of("room_type", "group")).status()).isEqualTo(403);
    assertThat(bot.post("/invites", Map.of()).status()).isEqualTo(403);
    assertThat(bot.post("/auth/assistants", Map.of("name", "x")).status()).isEqualTo(403);
    assertThat(bot.post(path + "/webhooks", Map.of("name", "x")).status()).isEqualTo(403);
    assertThat(ann.put(path + "/members/" + bot.id(), Map.of("role", "admin")).status())
        .isEqualTo(403);
  }

  @Test
  void shouldEnforceBotPermissions() {
    ApiUser reader = createBot("/", "read");
    ApiUser writer = createBot("/", "write");

    assertThat(reader.get(path + "/messages").status()).isEqualTo(200);
    assertThat(reader.post(path + "/messages", ApiFixture.newMessage("x")).status()).isEqualTo(403);
    assertThat(writer.get(path + "/messages").status()).isEqualTo(403);
    assertThat(writer.post(path + "/messages", ApiFixture.newMessage("x")).status()).isEqualTo(202);
  }

  @Test
  void shouldAcceptOnlyValidButtonsFromBots() {
    Map<String, String> button = Map.of("id", "a", "label", "A");

    assertThat(ann.post(path + "/messages", message("x", List.of(button))).status()).isEqualTo(422);

    ApiUser bot = createBot("/");
    for (List<?> wrong :
        List.of(
            List.of(button, button),
            List.of(Map.of("id", "", "label", "A")),
            List.of(Map.of("id", "a", "label", " ")),
            List.of(Map.of("id", "a", "label", "A".repeat(65))),
            List.of(Map.of("id", "a", "label", "A", "style", "blue")),
            List.of("1", "2", "3", "4", "5", "6").stream()
                .map(id -> Map.of("id", id, "label", id))
                .toList())) {
      assertThat(bot.post(path + "/messages", message("x", wrong)).status()).isEqualTo(422);
    }
  }

  @Test
  void shouldRevokeTokenImmediately() {
    ApiUser bot = createBot("/");
    String admin = "/admin/bots/" + bot.id();

    String next = root.post(admin + "/token").text("token");
    assertThat(bot.get("/users/me").status()).isEqualTo(401);
    ApiUser renewed = new ApiUser(api.client, bot.userId(), bot.username(), next);
    assertThat(renewed.get("/users/me").status()).isEqualTo(200);
    assertThat(root.get("/admin/bots").json().toString()).doesNotContain("kdb_", "whsec_");

    assertThat(renewed.post(path + "/messages", ApiFixture.newMessage("bye")).status())
        .isEqualTo(202);
    awaitMessage(1);
    assertThat(root.delete(admin).status()).isEqualTo(204);
    assertThat(root.delete(admin).status()).isEqualTo(404);
    assertThat(renewed.get("/users/me").status()).isEqualTo(401);
    assertThat(runCommand(ann).status()).isEqualTo(404);
    assertThat(ann.get(path + "/members").json().get("members")).hasSize(1);
    assertThat(awaitMessage(1).get("content").textValue()).isEqualTo("bye");
    assertThat(ann.get("/users/" + bot.id()).text("display_name")).isEqualTo("Deploy");
  }

  @Test
  void shouldNotAllowPasswordResetOrAdminRoleForBot() {
    ApiUser bot = createBot("/");
    TestResponse reset = root.post("/admin/users/" + bot.id() + "/reset");

    assertThat(reset.status()).isEqualTo(404);
    assertThat(root.patch("/admin/users/" + bot.id(), Map.of("admin", true)).status())
        .isEqualTo(403);
  }

  @Test
  void shouldSendButtonPressToIncomingWebhook() throws Exception {
    TestResponse created = ann.post(path + "/webhooks", Map.of("name", "Alarms", "url", url("/")));
    secret = created.text("secret");
    assertThat(ann.get(path + "/webhooks").json().at("/webhooks/0/calls").textValue())
        .isEqualTo(url("/"));
    String payload =
        """
        {"text": "Disk full", "attachments": [{"text": "db1", "actions": [
          {"type": "button", "text": "Look", "url": "https://grafana.example/"},
          {"type": "button", "text": "Take it", "name": "take", "value": "db1", "style": "primary"}]}]}""";
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(created.text("url")))
              .POST(BodyPublishers.ofString(payload))
              .build();
      assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }

    JsonNode message = awaitMessage(1);
    assertThat(message.get("content").textValue())
        .isEqualTo("Disk full\n\ndb1\n[Look](https://grafana.example/)");
    assertThat(message.get("buttons")).hasSize(1);
    assertThat(message.get("blocks").findValuesAsText("button_id")).containsExactly("db1");
    responseBody = "{\"message\":{\"content\":\"Taken\"}}";
    assertThat(ann.post(path + "/messages/1/buttons/db1").body()).isEqualTo("{}");
    assertThat(awaitMessage(1).get("content").textValue()).isEqualTo("Taken");

    String webhook = path + "/webhooks/" + created.text("webhook_id");
    assertThat(ann.delete(webhook).status()).isEqualTo(204);
  }
}
