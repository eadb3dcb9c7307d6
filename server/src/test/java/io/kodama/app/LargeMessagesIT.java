package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.rest.Api;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Json;
import io.kodama.testing.TestSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the largest messages concurrently from a server process with a heap of 300 MB. */
@Tag("system")
class LargeMessagesIT {
  private static final boolean IS_LONG = System.getProperty("long") != null;
  private static final int MESSAGES = IS_LONG ? 200 : 100;
  private static final int PINS = IS_LONG ? 100 : 10;
  private static final int READERS = 16;
  private static final String TEXT = "release " + ("n".repeat(99) + " ").repeat(323);

  /** With the text, nearly the 128 KiB that a Slack message may have. */
  private static final Object METADATA =
      Map.of("items", Collections.nCopies(3_000, Map.of()), "note", "n".repeat(89_000));

  @TempDir private Path folder;

  @AutoClose
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void shouldServeConcurrentReadersWhileOtherUsersChat() throws Exception {
    try (KodamaProcess server = createServer()) {
      server.start();
      var client = new ValidatingApiClient(URI.create("http://127.0.0.1:" + server.port()));
      ApiUser reader = register(client, "aiko");
      ApiUser ben = register(client, "ben");
      ApiUser chie = register(client, "chie");
      SlackBot bot = createBot(reader);
      String room = createRoom(reader, bot.user());
      String channel = postMessages(bot, reader, room);
      await()
          .until(
              () ->
                  reader.get("/search?q=release&limit=1").json().at("/messages/0/seq").asInt()
                      == MESSAGES);

      try (var _ =
          BackgroundChat.start(
              client.base(), List.of(ben.token(), chie.token()), createRoom(ben, chie))) {
        for (String path :
            List.of(
                "/rooms/ROOM/messages?",
                "/rooms/ROOM/messages?in_room=true&",
                "/rooms/ROOM/changes?after_rev=0&",
                "/rooms/ROOM/pins?",
                "/mentions?",
                "/search?q=release&")) {
          readConcurrently(reader, Api.BASE + path.replace("ROOM", room) + "limit=200");
        }
        for (String method : List.of("conversations.history", "pins.list")) {
          readConcurrently(bot.user(), "/slack/api/" + method + "?limit=1000&channel=" + channel);
        }
      }

      assertThat(sync(reader, room))
          .isEqualTo(LongStream.rangeClosed(1, MESSAGES).boxed().toList());
      assertThat(
              reader.get("/rooms/" + room + "/messages?include=pins").json().at("/included/pins"))
          .isEqualTo(reader.get("/rooms/" + room + "/pins").json());
      assertThat(reader.get("/rooms/" + room + "/pins").fieldValues("messages", "seq"))
          .hasSize(PINS)
          .doesNotHaveDuplicates();
      assertThat(bot.ok("pins.list", "channel", channel).required("items").size()).isEqualTo(PINS);
      List<JsonNode> history = bot.listAll("conversations.history", "messages", "channel", channel);
      assertThat(history)
          .extracting(message -> message.path("ts").asText())
          .hasSize(MESSAGES)
          .doesNotHaveDuplicates();
      assertThat(history.getLast().path("metadata")).isEqualTo(Json.JSON.valueToTree(METADATA));
    }
  }

  private KodamaProcess createServer() throws IOException {
    Path data = TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    List<String> arguments = new ArrayList<>(List.of("--data=" + data));
    TestSettings.with(Map.of()).forEach((key, value) -> arguments.add("--" + key + "=" + value));
    int port = KodamaProcess.freePort();
    return new KodamaProcess(
        "kodama", "embedded", folder, ServerProgram.underTest(), port, "300m", arguments);
  }

  private static ApiUser register(ValidatingApiClient client, String name) {
    var session = KodamaApi.at(client.base()).register(name, ApiFixture.PASSWORD, null);
    return new ApiUser(
        client, UserId.parse(session.user().userId()).orElseThrow(), name, session.accessToken());
  }

  private static SlackBot createBot(ApiUser admin) {
    TestResponse bot =
        admin.post(
            "/admin/bots",
            Map.of(
                "username",
                "builds",
                "display_name",
                "Builds",
                "rights",
                List.of("read", "write")));
    return new SlackBot(
        new ApiUser(
            admin.client(),
            UserId.parse(bot.text("user_id")).orElseThrow(),
            "builds",
            bot.text("token")));
  }

  private static String createRoom(ApiUser owner, ApiUser member) {
    return owner
        .post(
            "/rooms",
            Map.of(
                "room_type", "group", "name", owner.username(), "member_ids", List.of(member.id())))
        .text("room_id");
  }

  /** Returns the room's Slack ID. */
  private static String postMessages(SlackBot bot, ApiUser reader, String room) {
    String channel =
        bot.ok("users.conversations", "types", "private_channel,mpim")
            .requiredAt("/channels/0/id")
            .asText();
    String body =
        Json.JSON
            .valueToTree(
                Map.of(
                    "channel",
                    channel,
                    "text",
                    "<@" + SlackIds.user(reader.userId()) + "> " + TEXT,
                    "metadata",
                    METADATA))
            .toString();
    var headers =
        Map.of("Authorization", "Bearer " + bot.user().token(), "Content-Type", "application/json");
    for (int seq = 1; seq <= MESSAGES; seq++) {
      assertThat(bot.send("POST", "chat.postMessage", body, headers).body())
          .startsWith("{\"ok\":true");
      if (seq <= PINS) {
        assertThat(reader.put("/rooms/" + room + "/messages/" + seq + "/pin", "").status())
            .isEqualTo(204);
      }
    }
    return channel;
  }

  private void readConcurrently(ApiUser user, String path) {

    HttpRequest request =
        HttpRequest.newBuilder(user.client().base().resolve(path))
            .header("Authorization", "Bearer " + user.token())
            .timeout(ApiFixture.TIMEOUT)
            .build();
    AtomicLong bytes = new AtomicLong();
    var responses =
        Stream.generate(
                () ->
                    http.sendAsync(
                        request,
                        BodyHandlers.ofByteArrayConsumer(
                            part -> part.ifPresent(data -> bytes.addAndGet(data.length)))))
            .limit(READERS)
            .toList();

    List<Integer> statuses = responses.stream().map(sent -> sent.join().statusCode()).toList();
    // Two searches of a user run at once. On a slow machine, the wait of the others can expire.
    boolean mayExpire = path.contains("/search?");
    int served = Collections.frequency(statuses, 200);
    assertThat(statuses).as(path).isSubsetOf(200, 429);
    assertThat(served).as(path).isGreaterThanOrEqualTo(mayExpire ? 2 : READERS);
    assertThat(bytes.get() / served).as(path).isGreaterThan(5L * TEXT.length());
  }

  private static List<Long> sync(ApiUser user, String room) throws IOException {
    List<Long> seqs = new ArrayList<>();
    try (RawConnection connection = RawConnection.open(user.client().base())) {
      connection.hello(user.token(), "phone");
      ServerFrame.SyncPage page;
      do {
        connection.send(new ClientFrame.Sync(room, seqs.size(), MESSAGES));
        page = connection.await(ServerFrame.SyncPage.class, ApiFixture.TIMEOUT);
        page.messages().forEach(message -> seqs.add(message.seq()));
      } while (page.hasMore());
    }
    return seqs;
  }
}
