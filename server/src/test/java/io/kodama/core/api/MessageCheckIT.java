package io.kodama.core.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.Marketplace;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.rules.MessageCheck;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.events.TestSocketBot;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.platform.outbound.StandardWebhook;
import io.kodama.platform.outbound.TestWebhookReceiver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the check before sending over HTTP. {@code GatewayMessageCheckIT} tests the order. */
class MessageCheckIT {
  private static final String PATH = "/check";
  private static final String SECRET = StandardWebhook.newSecret();
  private static final String REJECT = "{\"allow\":false,\"reason\":\"No phone numbers.\"}";

  @AutoClose private static final TestWebhookReceiver BACKEND = new TestWebhookReceiver();
  private static final ValidatingApiClient SERVER = serve(PATH, "1m", "busy");

  private final ApiFixture api = ApiFixture.shared();
  private final Marketplace shop = new Marketplace(api);
  private final ApiUser buyer = shop.createUser().withClient(SERVER);
  private final ApiUser bot = api.createBot("read", "write").withClient(SERVER);
  private final String order = api.newUsername();
  private final RoomId room = shop.createRoom(order, buyer, bot);
  private final String messages = "/rooms/" + room + "/messages";

  private static ValidatingApiClient serve(String path, String timeout, String failure) {
    return ApiFixture.shared()
        .serveWith(
            options ->
                options.config.putAll(
                    Map.of(
                        "backend.check-url",
                        BACKEND.url(path),
                        "backend.secret",
                        SECRET,
                        "backend.check-timeout",
                        timeout,
                        "backend.check-failure",
                        failure)));
  }

  private static void respondWith(String body) {
    BACKEND.handle(
        PATH,
        call -> {
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().write(body.getBytes(UTF_8));
        });
  }

  private static JsonNode lastRequest() {
    return BACKEND.requests(PATH).getLast().body();
  }

  private Map<String, Object> message(Map<String, ?> fields) {
    Map<String, Object> message = new HashMap<>(ApiFixture.newMessage("Call 555-0100"));
    message.putAll(
        Map.of(
            "room_id",
            room.toString(),
            "send_at",
            ApiFixture.now().plusSeconds(86_400).toString()));
    message.putAll(fields);
    return message;
  }

  private static void assertRejected(TestResponse... replies) {
    assertThat(replies)
        .allSatisfy(
            reply -> {
              assertThat(reply.status()).as(reply.body()).isEqualTo(403);
              assertThat(reply.text("reason")).isEqualTo("check_rejected");
            });
  }

  @BeforeEach
  void allow() {
    respondWith("{\"allow\":true}");
  }

  @Test
  void shouldSendASignedRequestWithTheContentAndExternalIds() {
    assertThat(
            buyer
                .post(
                    messages,
                    message(
                        Map.of(
                            "data",
                            Map.of("a_B", 1),
                            "poll",
                            Map.of("options", List.of("Yes", "No")))))
                .status())
        .isEqualTo(202);

    assertThat(
            List.of(
                "/type",
                "/room_external_id",
                "/user_external_id",
                "/data/content",
                "/data/data/a_B",
                "/data/poll/options/1"))
        .map(path -> lastRequest().at(path).asText())
        .containsExactly(
            "message.sending", order, "id-" + buyer.username(), "Call 555-0100", "1", "No");
    var headers = BACKEND.requests(PATH).getLast().headers();
    assertThat(headers.getFirst("webhook-signature"))
        .isEqualTo(
            StandardWebhook.signature(
                StandardWebhook.key(SECRET),
                headers.getFirst("webhook-id"),
                headers.getFirst("webhook-timestamp"),
                lastRequest().toString().getBytes(UTF_8)));
  }

  @Test
  void shouldCheckMessagesEditsForwardsAndScheduledMessages() {
    buyer.post(messages, message(Map.of("content", "Hello")));
    String scheduled =
        "/scheduled/"
            + buyer.post("/scheduled", message(Map.of("content", "Later"))).text("scheduled_id");
    Map<String, String> edit = Map.of("content", "Call 555-0100");
    respondWith(REJECT);

    assertThat(buyer.post(messages, message(Map.of())).text("detail"))
        .isEqualTo("No phone numbers.");
    assertRejected(
        bot.post(messages, message(Map.of())),
        buyer.patch(messages + "/1", edit),
        buyer.post("/scheduled", message(Map.of())),
        buyer.patch(scheduled, edit),
        buyer.post(
            messages, message(Map.of("forward", Map.of("room_id", room.toString(), "seq", 1)))));
    assertThat(lastRequest().at("/data/forwarded/content").asText()).isEqualTo("Hello");
    assertThat(buyer.get(messages).fieldValues("messages", "content")).containsExactly("Hello");
    assertThat(buyer.get("/scheduled").fieldValues("scheduled", "content"))
        .containsExactly("Later");
  }

  @Test
  void shouldCheckTheEditOfANoteAsItsEditor() {
    bot.post(messages, message(Map.of("content", "Agenda", "note", true)));
    respondWith(REJECT);

    assertRejected(buyer.patch(messages + "/1", Map.of("content", "Call 555-0100", "rev", 0)));
    assertThat(lastRequest().toString())
        .contains("message.editing", buyer.id())
        .doesNotContain(bot.id());
  }

  @Test
  void shouldRejectContentThatIsNotKnownInTime() {
    buyer.post(messages, message(Map.of()));

    assertRejected(
        bot.post("/rooms/" + room + "/streams", message(Map.of())),
        buyer.post(
            "/scheduled",
            message(Map.of("forward", Map.of("room_id", room.toString(), "seq", 1)))));
  }

  @Test
  void shouldNotCheckOtherRoomsOrTheBackend() {
    RoomId other = api.createGroup(api.createUser(), buyer);
    int before = BACKEND.requests(PATH).size();

    assertThat(buyer.post("/rooms/" + other + "/messages", message(Map.of())).status())
        .isEqualTo(202);
    assertThat(shop.callAs(buyer, "POST", messages, message(Map.of())).status()).isEqualTo(202);
    assertThat(shop.callAs(buyer, "PATCH", messages + "/1", Map.of("content", "New")).status())
        .isEqualTo(200);
    assertThat(BACKEND.requests(PATH)).hasSize(before);
  }

  @Test
  void shouldAcknowledgeAStoredMessageWhateverTheBackendSays() {
    Map<String, Object> message = message(Map.of());
    buyer.withClient(api.client).post(messages, message); // another process

    for (String response : List.of(REJECT, "broken")) {
      respondWith(response);
      assertThat(buyer.post(messages, message).status()).isEqualTo(202);
    }
    assertThat(buyer.patch(messages + "/1", Map.of("content", "Call 555-0100")).status())
        .isEqualTo(200);
  }

  @Test
  void shouldBeBusyIfTheBackendFailsOrTimesOut() {
    for (String response : List.of("", "{}", "{\"allow\":\"true\"}", "<html>")) {
      respondWith(response);
      assertThat(buyer.post(messages, message(Map.of())).text("reason"))
          .isEqualTo("check_unavailable");
    }
    BACKEND.hold("/slow");
    TestResponse reply =
        buyer.withClient(serve("/slow", "100ms", "busy")).post(messages, message(Map.of()));

    assertThat(reply.status()).isEqualTo(503);
    assertThat(reply.text("reason")).isEqualTo("check_unavailable");
    assertThat(buyer.get(messages).json().path("messages")).isEmpty();
  }

  @Test
  void shouldOrderTheRequestsOfOneSenderAndNotLetThemBlockOthers() {
    ApiUser seller = shop.createUser().withClient(SERVER);
    String busyRoom = "/rooms/" + shop.createRoom(api.newUsername(), buyer, seller) + "/messages";
    List<CompletableFuture<Void>> held = new CopyOnWriteArrayList<>();
    BACKEND.handle(
        PATH,
        call -> {
          CompletableFuture<Void> release = new CompletableFuture<>();
          held.add(release);
          release.join();
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().write("{\"allow\":true}".getBytes(UTF_8));
        });
    List<String> contents =
        IntStream.range(0, MessageCheck.MAX_CALLS_PER_SENDER).mapToObj(i -> "m" + i).toList();

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (String content : contents) {
          int before = held.size();
          threads.execute(() -> buyer.post(busyRoom, ApiFixture.newMessage(content)));
          await().until(() -> held.size() > before);
        }
        allow();
        assertThat(seller.post(busyRoom, ApiFixture.newMessage("other")).status()).isEqualTo(202);
        assertThat(buyer.post(messages, message(Map.of())).status()).isEqualTo(202);
      } finally {
        held.reversed().forEach(release -> release.complete(null));
      }
    }
    await().until(() -> buyer.get(busyRoom).json().path("messages").size() > contents.size());
    assertThat(buyer.get(busyRoom).json().path("messages").findValuesAsText("content"))
        .containsSequence(contents);
  }

  @Test
  void shouldAllowAFailureIfConfigured() {
    ApiUser sender = buyer.withClient(serve(PATH, "1m", "allow"));
    respondWith(REJECT);
    assertRejected(sender.post(messages, message(Map.of())));

    BACKEND.respondWith(PATH, 500);
    assertThat(sender.post(messages, message(Map.of())).status()).isEqualTo(202);
  }

  /** Rejects each request that has the number in this field of its data. */
  private static void rejectNumberIn(String field) {
    BACKEND.handle(
        PATH,
        call -> {
          boolean hasNumber =
              lastRequest().path("data").path(field).toString().contains("555-0100");
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().write((hasNumber ? REJECT : "{\"allow\":true}").getBytes(UTF_8));
        });
  }

  private Map<String, Object> withFile(RoomId in, String content) {
    String file =
        buyer
            .post("/rooms/" + in + "/files?name=call-555-0100.txt", new byte[] {'a'})
            .text("file_id");
    return message(Map.of("content", content, "file_ids", List.of(file)));
  }

  @Test
  void shouldCheckTheNamesOfFiles() {
    RoomId other = api.createGroup(buyer);
    buyer.post("/rooms/" + other + "/messages", withFile(other, "Hello"));

    rejectNumberIn("content");
    assertRejected(buyer.post(messages, withFile(room, "")));
    rejectNumberIn("texts");
    assertRejected(
        buyer.post(messages, withFile(room, "Hello")),
        buyer.post("/scheduled", withFile(room, "Hello")),
        buyer.post(
            messages,
            message(
                Map.of(
                    "content", "See", "forward", Map.of("room_id", other.toString(), "seq", 1)))));
  }

  @Test
  void shouldCheckReactionsOtherThanOneEmoji() {
    buyer.post(messages, message(Map.of("content", "Hello")));
    rejectNumberIn("content");

    assertRejected(buyer.put(messages + "/1/reactions/555-0100", ""));
    assertThat(lastRequest().path("type").asText()).isEqualTo("reaction.adding");
    respondWith(REJECT);
    assertThat(buyer.put(messages + "/1/reactions/%F0%9F%91%8D", "").status()).isLessThan(300);
  }

  @Test
  void shouldCheckWhatABotShowsWithoutAMessage() {
    rejectNumberIn("content");

    assertRejected(
        bot.post(
            "/rooms/" + room + "/ephemeral-messages",
            Map.of("user_id", buyer.id(), "content", "555-0100")),
        bot.put("/rooms/" + room + "/bot-status", Map.of("text", "555-0100")));
  }

  /** A webhook could post under any sender name, which the check does not receive. */
  @Test
  void shouldAllowNoIncomingWebhookInACheckedRoom() {
    ApiUser seller = api.createUser();
    String path = "/rooms/" + shop.createRoom(api.newUsername(), seller, buyer) + "/webhooks";
    Map<String, String> webhook = Map.of("name", "CI");

    Marketplace.assertManaged(
        seller.post(path, webhook), shop.callAs(seller, "POST", path, webhook));
  }

  @Test
  void shouldCheckTheReplyOfABot() {
    BACKEND.handle(
        "/bot",
        call -> {
          call.sendResponseHeaders(200, 0);
          call.getResponseBody().write("{\"text\":\"Call 555-0100\"}".getBytes(UTF_8));
        });
    api.admin()
        .patch(
            "/admin/bots/" + bot.id(),
            Map.of("url", BACKEND.url("/bot"), "commands", List.of(Map.of("name", "call"))));
    String commands = "/rooms/" + room + "/commands";
    assertThat(buyer.post(commands, Map.of("name", "call")).body()).contains("555-0100");

    rejectNumberIn("texts");
    TestResponse reply = buyer.post(commands, Map.of("name", "call"));

    assertThat(reply.status()).isEqualTo(502);
    assertThat(reply.body()).doesNotContain("555-0100");
    assertThat(lastRequest().path("type").asText()).isEqualTo("ephemeral.showing");
  }

  @Test
  void shouldCheckTheViewsOfABotThatSharesAManagedRoomWithTheUser() {
    SlackBot slack = SlackBot.create(api, "read", "write");
    SlackBot checked = new SlackBot(slack.user().withClient(SERVER));
    RoomId id = shop.createRoom(api.newUsername(), buyer, slack.user());
    RoomId newer = shop.createRoom(api.newUsername(), buyer, slack.user());
    api.admin()
        .patch(
            "/admin/bots/" + slack.user().id(),
            Map.of("commands", List.of(Map.of("name", "form"))));
    List<?> blocks =
        List.of(Map.of("type", "section", "text", Map.of("type", "mrkdwn", "text", "555-0100")));
    Map<String, ?> home = Map.of("type", "home", "blocks", blocks);
    rejectNumberIn("texts");

    try (TestSocketBot socket = TestSocketBot.connect(slack.user())) {
      buyer.withClient(api.client).post("/rooms/" + id + "/commands", Map.of("name", "form"));
      String trigger = socket.frames("slash_commands").getLast().at("/payload/trigger_id").asText();
      Function<String, Map<String, ?>> modal =
          title ->
              Map.of(
                  "type",
                  "modal",
                  "title",
                  Map.of("text", title),
                  "blocks",
                  List.of(Map.of("type", "divider")));

      assertThat(
              checked.error("views.open", "trigger_id", trigger, "view", modal.apply("555-0100")))
          .isEqualTo("restricted_action");
      assertThat(lastRequest().at("/data/room_id").asText()).isEqualTo(id.toString());
      String view =
          checked
              .ok("views.open", "trigger_id", trigger, "view", modal.apply("Order"))
              .at("/view/id")
              .asText();
      assertThat(checked.error("views.update", "view_id", view, "view", modal.apply("555-0100")))
          .isEqualTo("restricted_action");

      assertThat(
              checked.error(
                  "views.publish", "user_id", SlackIds.user(buyer.userId()), "view", home))
          .isEqualTo("restricted_action");
      assertThat(List.of("/type", "/data/room_id", "/data/user_id"))
          .map(path -> lastRequest().at(path).asText())
          .containsExactly("ephemeral.showing", newer.toString(), buyer.id());
      checked.ok(
          "views.publish", "user_id", SlackIds.user(api.createUser().userId()), "view", home);
    } finally {
      api.admin().delete("/admin/bots/" + slack.user().id());
    }
  }

  @Test
  void shouldCheckTheTextsOfBlocks() {
    SlackBot slack = SlackBot.create(api, "read", "write");
    RoomId id = shop.createRoom(api.newUsername(), buyer, slack.user());
    String channel = SlackIds.channel(id, RoomType.GROUP);
    String ts =
        slack.ok("chat.postMessage", "channel", channel, "text", "Hello").get("ts").asText();
    Map<String, ?> select =
        Map.of(
            "type",
            "static_select",
            "action_id",
            "a",
            "options",
            List.of(
                Map.of("value", "1", "text", Map.of("type", "plain_text", "text", "555-0100"))));
    List<?> blocks = List.of(Map.of("type", "actions", "elements", List.of(select)));
    rejectNumberIn("texts");

    for (String method : List.of("chat.postMessage", "chat.update")) {
      int before = BACKEND.requests(PATH).size();
      assertThat(
              new SlackBot(slack.user().withClient(SERVER))
                  .error(method, "channel", channel, "ts", ts, "text", "Pick", "blocks", blocks))
          .isNotEmpty();
      assertThat(BACKEND.requests(PATH)).hasSize(before + 1);
    }
  }
}
