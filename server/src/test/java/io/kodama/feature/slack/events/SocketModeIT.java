package io.kodama.feature.slack.events;

import static io.kodama.feature.slack.events.TestTeam.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.Server;
import io.kodama.app.TestBackingServices;
import io.kodama.app.TestServers;
import io.kodama.app.api.ApiUser;
import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.feature.slack.SlackBot;
import io.kodama.platform.runtime.StartupException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Socket Mode in a cluster. Users call one node, and bots connect to another. */
@Tag("system")
@Requires({Program.REDIS, Program.RABBITMQ})
@Order(TestBroker.ORDER)
class SocketModeIT {

  @TempDir private static Path folder;
  private static TestBackingServices services;
  private static Server userNode;
  private static Server botNode;
  private static TestTeam team;

  private final ApiUser bot = team.createBot(Map.of()).withClient(TestTeam.clientOf(botNode));
  private final String room = team.createChannel(bot);

  @BeforeAll
  static void start() throws Exception {
    services = TestBackingServices.start(folder);
    userNode = startNode("users", "api,worker");
    botNode = startNode("bots", "api");
    team = TestTeam.register(userNode);
  }

  private static Server startNode(String name, String roles) throws StartupException {
    return Server.start(
        TestServers.config(folder.resolve("shared"), services.settings(name, roles)));
  }

  @AfterAll
  static void stop() {
    List.of(botNode, userNode).forEach(Server::close);
    services.close();
  }

  private static ReceivedEvents eventsOf(TestSocketBot socket) {
    return new ReceivedEvents(socket::callbacks);
  }

  @Test
  void shouldAcceptAUrlOnceOnAnyNode() {
    String url = TestSocketBot.issueUrl(bot);
    new TestSocketBot(url.replace(botNode.port() + "/", userNode.port() + "/"), true).close();

    assertRejected(url);
  }

  private static void assertRejected(String url) {
    assertThatThrownBy(() -> new TestSocketBot(url, true))
        .cause()
        .isInstanceOfSatisfying(
            WebSocketHandshakeException.class,
            e -> assertThat(e.getResponse().statusCode()).isEqualTo(401));
  }

  @Test
  void shouldRejectABotThatHasAUrl() {
    ApiUser withUrl = team.createBot(Map.of("url", "http://127.0.0.1:1/"));

    assertThat(new SlackBot(withUrl).error("apps.connections.open"))
        .isEqualTo("socket_mode_disabled");
  }

  @Test
  void shouldResendUnacknowledgedAndMissedEventsAfterARestart() throws Exception {
    try (TestSocketBot silent = new TestSocketBot(TestSocketBot.issueUrl(bot), false)) {
      team.send(room, "one", "two");
      assertThat(eventsOf(silent).awaitText("two")).containsExactly("one", "two");
      botNode.close();
      team.send(room, "missed");
      botNode = startNode("bots", "api");
      assertThat(silent.awaitClose()).containsExactly("refresh_requested");

      try (TestSocketBot socket =
          TestSocketBot.connect(bot.withClient(TestTeam.clientOf(botNode)))) {
        assertThat(eventsOf(socket).awaitText("missed")).containsExactly("one", "two", "missed");
        assertThat(socket.callbacks().getFirst()).isEqualTo(silent.callbacks().getFirst());
        assertThat(socket.frames("events_api").getFirst().get("retry_attempt").asInt()).isOne();
      }
    }
  }

  @Test
  void shouldRetryOnAnotherSocketAndPing() {
    try (TestSocketBot older = TestSocketBot.connect(bot);
        TestSocketBot silent = new TestSocketBot(TestSocketBot.issueUrl(bot), false)) {
      team.send(room, "one");

      eventsOf(silent).awaitText("one");
      eventsOf(older).awaitText("one");
      assertThat(older.frames("events_api").getFirst().get("retry_reason").asText())
          .isEqualTo("timeout");
      await().until(() -> older.pings.get() > 0);
    }
  }

  @Test
  void shouldCloseTheSocketsOfARevokedToken() {
    String unused = TestSocketBot.issueUrl(bot);
    try (TestSocketBot socket = TestSocketBot.connect(bot)) {
      ok(team.admin().post("/admin/bots/" + bot.id() + "/token"));
      team.send(room, "secret");

      assertThat(socket.awaitClose()).containsExactly("link_disabled");
      assertThat(socket.callbacks()).isEmpty();
      assertRejected(unused);
    }
  }

  @Test
  void shouldCloseTheOldestOfTooManySockets() {
    List<TestSocketBot> sockets =
        Stream.generate(() -> TestSocketBot.connect(bot)).limit(11).toList();

    assertThat(sockets.getFirst().awaitClose()).containsExactly("too_many_websockets");
    sockets.forEach(TestSocketBot::close);
  }

  @Test
  void shouldCloseASocketThatSendsTooManyValues() {
    try (TestSocketBot socket = TestSocketBot.connect(bot)) {
      socket.send("[" + "{},".repeat(21_000) + "{}]");

      assertThat(socket.awaitClose()).isEmpty();
    }
  }

  @Test
  void shouldCloseASocketThatSendsInvalidJson() {
    try (TestSocketBot socket = TestSocketBot.connect(bot)) {
      socket.send("{");

      assertThat(socket.awaitClose()).isEmpty();
    }
  }

  @Test
  void shouldRelayACommandAndItsResponseBetweenNodes() {
    try (TestSocketBot socket = TestSocketBot.connect(bot)) {
      ok(
          team.admin()
              .patch(
                  "/admin/bots/" + bot.id(), Map.of("commands", List.of(Map.of("name", "ping")))));

      assertThat(
              ok(team.admin().post(room + "/commands", Map.of("name", "ping", "text", "now")))
                  .toString())
          .contains("pong");
      assertThat(socket.frames("slash_commands"))
          .map(frame -> frame.at("/payload/text").asText())
          .containsExactly("now");
    }
  }
}
