package io.kodama.feature.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.Person;
import io.kodama.app.api.Reply;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.bots.TestPrograms;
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
  private final Person root = api.admin();
  private final Person ann = api.person();
  private final RoomId room = api.group(ann);
  private final String path = "/rooms/" + room;

  private final List<JsonNode> asked = new CopyOnWriteArrayList<>();
  private final CountDownLatch end = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private HttpServer program;
  private volatile String secret = "";
  private volatile int status = 200;
  private volatile String answer = "";

  @BeforeEach
  void listen() throws IOException {
    program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    program.createContext("/", this::hear);
    program.setExecutor(threads);
    program.start();
  }

  @AfterEach
  void stop() {
    end.countDown();
    program.stop(0);
    threads.close();
  }

  private String url(String place) {
    return "http://127.0.0.1:%d%s".formatted(program.getAddress().getPort(), place);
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
    if (!signature.equals(headers.getFirst("webhook-signature"))) {
      call.sendResponseHeaders(401, -1);
      call.close();
      return;
    }
    asked.add(JSON.readTree(body));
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
    byte[] said = answer.getBytes(StandardCharsets.UTF_8);
    call.sendResponseHeaders(status, said.length == 0 ? -1 : said.length);
    call.getResponseBody().write(said);
    call.close();
  }

  private Person bot(String place, String... rights) {
    String name = api.newName();
    Reply made =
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
    assertThat(made.status()).as(made.body()).isEqualTo(201);
    secret = made.text("secret");
    UserId id = UserId.parse(made.text("user_id")).orElseThrow();
    assertThat(ann.put(path + "/members/" + id, Map.of("role", "member")).status()).isEqualTo(204);
    return new Person(api.client, id, name, made.text("token"));
  }

  private Reply run(Person person) {
    return person.post(path + "/commands", Map.of("name", "deploy", "text", "to staging"));
  }

  private static Map<String, Object> message(String content, Object buttons) {
    return Map.of(
        "client_id", UUID.randomUUID().toString(), "content", content, "buttons", buttons);
  }

  /** Waits for the message with this sequence number and returns it. */
  private JsonNode said(int seq) {
    await().until(() -> ann.get(path + "/messages/" + seq).status() == 200);
    return ann.get(path + "/messages/" + seq).json();
  }

  @Test
  void shouldTellTheCallerAloneWhatACommandSays() {
    Person bot = bot("/");
    JsonNode listed = ann.get(path + "/commands").json().at("/commands/0");
    assertThat(listed.get("name").textValue()).isEqualTo("deploy");
    assertThat(listed.get("hint").textValue()).isEqualTo("[where]");
    assertThat(listed.get("user_id").textValue()).isEqualTo(bot.id());

    answer = "{\"text\":\"On its way\"}";
    assertThat(run(ann).text("text")).isEqualTo("On its way");

    JsonNode question = asked.getFirst();
    assertThat(question.get("type").textValue()).isEqualTo("command");
    assertThat(question.get("data"))
        .isEqualTo(
            JSON.valueToTree(
                Map.of(
                    "room_id", room.toString(),
                    "user_id", ann.id(),
                    "username", ann.username(),
                    "display_name", ann.username(),
                    "command", "deploy",
                    "text", "to staging")));
    answer = "";
    assertThat(run(ann).body()).isEqualTo("{}");
    assertThat(ann.get(path + "/messages").json().get("messages")).isEmpty();
  }

  @Test
  void shouldSayInTheRoomWhatIsForEverybody() {
    Person bot = bot("/");
    answer =
        """
        {"text": "Deploying", "to": "room", "buttons": [{"id": "stop", "label": "Stop", "style": "danger"}]}""";

    assertThat(run(ann).body()).isEqualTo("{}");

    JsonNode message = said(1);
    assertThat(message.get("user_id").textValue()).isEqualTo(bot.id());
    assertThat(message.at("/buttons/0/style").textValue()).isEqualTo("danger");
  }

  @Test
  void shouldHearWhoPressesAButtonAndChangeTheMessage() {
    Person bot = bot("/");
    List<Map<String, String>> buttons = List.of(Map.of("id", "take/it", "label", "Take it"));
    assertThat(bot.post(path + "/messages", message("Disk full", buttons)).status()).isEqualTo(202);
    assertThat(said(1).at("/buttons/0/label").textValue()).isEqualTo("Take it");

    answer = "{\"text\":\"Thank you\",\"message\":{\"content\":\"Ann takes care of it\"}}";
    String button = path + "/messages/1/buttons/take%2Fit";
    assertThat(ann.post(button).text("text")).isEqualTo("Thank you");

    JsonNode data = asked.getFirst().get("data");
    assertThat(data.get("button").textValue()).isEqualTo("take/it");
    assertThat(data.get("label").textValue()).isEqualTo("Take it");
    assertThat(data.get("content").textValue()).isEqualTo("Disk full");
    assertThat(data.get("user_id").textValue()).isEqualTo(ann.id());
    assertThat(data.get("message_id").textValue()).isEqualTo(said(1).get("message_id").textValue());
    JsonNode changed = said(1);
    assertThat(changed.get("content").textValue()).isEqualTo("Ann takes care of it");
    assertThat(changed.has("buttons")).isFalse();
    assertThat(changed.get("rev").longValue()).isEqualTo(1);
    assertThat(ann.post(button).status()).isEqualTo(404);
  }

  @Test
  void shouldSayWhatIsWrongWithAProgramThatDoesNotAnswerWell() {
    bot("/");
    status = 500;
    answer = "out of disk";
    assertFailed(run(ann), "500 out of disk");
    status = 200;
    assertFailed(run(ann), "JSON");
    for (String wrong :
        List.of(
            "{\"text\":1}",
            "{\"to\":\"everybody\"}",
            "{\"to\":\"room\"}",
            "{\"to\":\"room\",\"text\":\"x\",\"buttons\":[{}]}",
            "{\"to\":\"room\",\"text\":\"" + "x".repeat(4_001) + "\"}")) {
      answer = wrong;
      assertFailed(run(ann), "");
    }
    secret = "whsec_AAAA";
    answer = "";
    assertFailed(run(ann), "401");
  }

  private static void assertFailed(Reply reply, String why) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(502);
    assertThat(reply.code()).isEqualTo("bot_failed");
    assertThat(reply.text("detail")).contains(why);
  }

  @Test
  void shouldNotWaitForAProgramThatIsLate() {
    bot("/late");

    try (Programs programs =
        TestPrograms.withTimeout(Duration.ofMillis(100), ApiFixture.LOOPBACK)) {
      assertFailed(run(ann.at(api.serveWith(options -> options.programs = programs))), "100 ms");
    }
  }

  @Test
  @Tag("long")
  void shouldTimeOutABotAfterFiveSecondsByDefault() {
    bot("/late");

    try (Programs programs = new Programs(ApiFixture.LOOPBACK, InstantSource.system())) {
      assertFailed(run(ann.at(api.serveWith(options -> options.programs = programs))), "5000 ms");
    }
  }

  @Test
  void shouldFollowNoProgramElsewhere() {
    bot("/elsewhere");
    status = 307;

    assertFailed(run(ann), "307");
    assertThat(asked).hasSize(1);
  }

  /** This server may call 127.0.0.1, but no other private address. */
  @Test
  void shouldCallNothingThatIsNotPublicUnlessToldTo() throws IOException {
    String bot = "/admin/bots/" + bot("/").id();
    HttpServer inside = HttpServer.create(new InetSocketAddress("127.0.0.2", 0), 0);
    inside.createContext("/", this::hear);
    inside.start();
    try {
      String url = "http://127.0.0.2:%d/".formatted(inside.getAddress().getPort());
      assertThat(root.patch(bot, Map.of("url", url)).status()).isEqualTo(200);

      assertFailed(run(ann), "push.private-networks");
      assertThat(asked).isEmpty();
    } finally {
      inside.stop(0);
    }
  }

  @Test
  void shouldDoWhatMembersDoAndNothingElse() {
    Person bot = bot("/");
    Person ben = api.person();
    RoomId other = api.group(ben);

    assertThat(bot.get("/users/me").json().get("bot").booleanValue()).isTrue();
    assertThat(bot.get("/rooms").each("rooms", "room_id")).containsExactly(room.toString());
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
  void shouldHoldABotToItsRights() {
    Person reader = bot("/", "read");
    Person writer = bot("/", "write");

    assertThat(reader.get(path + "/messages").status()).isEqualTo(200);
    assertThat(reader.post(path + "/messages", ApiFixture.message("x")).status()).isEqualTo(403);
    assertThat(writer.get(path + "/messages").status()).isEqualTo(403);
    assertThat(writer.post(path + "/messages", ApiFixture.message("x")).status()).isEqualTo(202);
  }

  @Test
  void shouldTakeButtonsFromBotsAlone() {
    Map<String, String> button = Map.of("id", "a", "label", "A");

    assertThat(ann.post(path + "/messages", message("x", List.of(button))).status()).isEqualTo(422);

    Person bot = bot("/");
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
  void shouldEndATokenAtOnce() {
    Person bot = bot("/");
    String admin = "/admin/bots/" + bot.id();

    String next = root.post(admin + "/token").text("token");
    assertThat(bot.get("/users/me").status()).isEqualTo(401);
    Person renewed = new Person(api.client, bot.userId(), bot.username(), next);
    assertThat(renewed.get("/users/me").status()).isEqualTo(200);
    assertThat(root.get("/admin/bots").json().toString()).doesNotContain("kdb_", "whsec_");

    assertThat(renewed.post(path + "/messages", ApiFixture.message("bye")).status()).isEqualTo(202);
    said(1);
    assertThat(root.delete(admin).status()).isEqualTo(204);
    assertThat(root.delete(admin).status()).isEqualTo(404);
    assertThat(renewed.get("/users/me").status()).isEqualTo(401);
    assertThat(run(ann).status()).isEqualTo(404);
    assertThat(ann.get(path + "/members").json().get("members")).hasSize(1);
    assertThat(said(1).get("content").textValue()).isEqualTo("bye");
    assertThat(ann.get("/users/" + bot.id()).text("display_name")).isEqualTo("Deploy");
  }

  @Test
  void shouldLetNobodyInAsABot() {
    Person bot = bot("/");
    Reply reset = root.post("/admin/users/" + bot.id() + "/reset");

    assertThat(reset.status()).isEqualTo(404);
    assertThat(root.patch("/admin/users/" + bot.id(), Map.of("admin", true)).status())
        .isEqualTo(403);
  }

  @Test
  void shouldHearOfTheButtonsOfAWebhook() throws Exception {
    Reply made = ann.post(path + "/webhooks", Map.of("name", "Alarms", "url", url("/")));
    secret = made.text("secret");
    assertThat(ann.get(path + "/webhooks").json().at("/webhooks/0/calls").textValue())
        .isEqualTo(url("/"));
    String payload =
        """
        {"text": "Disk full", "attachments": [{"text": "db1", "actions": [
          {"type": "button", "text": "Look", "url": "https://grafana.example/"},
          {"type": "button", "text": "Take it", "name": "take", "value": "db1", "style": "primary"}]}]}""";
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(made.text("url")))
              .POST(BodyPublishers.ofString(payload))
              .build();
      assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }

    JsonNode message = said(1);
    assertThat(message.get("content").textValue())
        .isEqualTo("Disk full\n\ndb1\n[Look](https://grafana.example/)");
    assertThat(message.get("buttons")).hasSize(1);
    answer = "{\"message\":{\"content\":\"Taken\"}}";
    assertThat(ann.post(path + "/messages/1/buttons/db1").body()).isEqualTo("{}");
    assertThat(said(1).get("content").textValue()).isEqualTo("Taken");

    String webhook = path + "/webhooks/" + made.text("webhook_id");
    assertThat(ann.delete(webhook).status()).isEqualTo(204);
  }
}
