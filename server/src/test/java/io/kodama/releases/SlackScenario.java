package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.KodamaListener;
import io.kodama.client.frame.EphemeralMessage;
import io.kodama.releases.PlainApiClient.Response;
import java.net.URI;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a {@link ReleaseScenario} with two Slack bots, one over HTTP and one over Socket
 * Mode. Both have undelivered events. The recorded responses contain the IDs and timestamps that
 * bots store.
 */
record SlackScenario(ReleaseScenario scene, ExternalServices services, ArchiveDatabase database) {

  private static final String BOT = "Slack token";
  private static final String RECEIVER = "/slack";
  private static final String API = "/slack/api/";
  private static final String MISSED = "while the bots were offline";
  private static final List<?> BLOCKS =
      List.of(
          Map.of("type", "section", "text", Map.of("type", "mrkdwn", "text", "*Ship* it?")),
          Map.of(
              "type",
              "actions",
              "elements",
              List.of(
                  Map.of(
                      "type",
                      "button",
                      "action_id",
                      "ship",
                      "value",
                      "build-17",
                      "text",
                      Map.of("type", "plain_text", "text", "Ship")))));

  void run() {
    Response bot =
        scene.admin(
            "POST",
            "/bots",
            Map.of(
                "username",
                "ops",
                "display_name",
                "Ops",
                "protocol",
                "slack",
                "url",
                services.receiver(RECEIVER),
                "rights",
                List.of("read", "write", "users", "rooms"),
                "commands",
                List.of(Map.of("name", "ship"))));
    scene.store(BOT, "xoxb-" + bot.text("token"));
    scene.store("Slack signing secret", bot.text("secret"));
    String hana =
        call("users.lookupByEmail", Map.of("email", "hana@example.com")).at("/user/id").asText();
    call("conversations.create", Map.of("name", "ownerless"));
    String channel =
        call("conversations.create", Map.of("name", "incidents")).at("/channel/id").asText();
    call("conversations.invite", Map.of("channel", channel, "users", hana));
    call("conversations.setPurpose", Map.of("channel", channel, "purpose", "Outages"));
    String room = kodamaId(channel);
    scene.addRoom(room);
    scene.store("Slack channel", channel);
    scene.call(BOT, "POST", API + "dialog.open", Map.of());
    scene.view("sakura", "/admin/slack/unsupported-methods");
    messages(channel);
    files(channel);
    interactions(channel, hana);
    undeliveredEvents(room);
    view(
        "auth.test",
        "team.info",
        "usergroups.list",
        "conversations.list",
        "users.info?user=" + call("auth.test", Map.of()).get("user_id").asText());
    for (String method :
        List.of(
            "conversations.info", "conversations.members", "conversations.history", "pins.list")) {
      view(method + "?channel=" + channel);
    }
  }

  private void messages(String channel) {
    String ts =
        call("chat.postMessage", Map.of("channel", channel, "text", "Ship it?", "blocks", BLOCKS))
            .get("ts")
            .asText();
    call(
        "chat.postMessage",
        Map.of(
            "channel",
            channel,
            "thread_ts",
            ts,
            "attachments",
            List.of(Map.of("color", "good", "title", "Tests", "text", "All passed"))));
    call("reactions.add", Map.of("channel", channel, "timestamp", ts, "name", "rocket"));
    call("pins.add", Map.of("channel", channel, "timestamp", ts));
    scene.store("Slack ts", ts);
    view("conversations.replies?channel=" + channel + "&ts=" + ts);
  }

  private void files(String channel) {
    Map<String, ?> request = Map.of("filename", "log.txt", "length", 3);
    JsonNode upload = call("files.getUploadURLExternal", request);
    String file = upload.get("file_id").asText();
    upload(scene.calls(), path(upload.get("upload_url")));
    JsonNode shared =
        call(
            "files.completeUploadExternal",
            Map.of(
                "channel_id", channel, "files", List.of(Map.of("id", file, "title", "Build log"))));
    view("files.info?file=" + file);
    scene.view(BOT, path(shared.at("/files/0/url_private")));
    JsonNode unused = call("files.getUploadURLExternal", request);
    scene.storeLink(
        "Slack upload URL",
        path(unused.get("upload_url")),
        "upload/" + kodamaId(unused.get("file_id").asText()) + "/log.txt");
  }

  private static void upload(PlainApiClient calls, String path) {
    calls
        .send(
            "POST",
            path,
            null,
            "log".getBytes(StandardCharsets.UTF_8),
            Map.of("Content-Type", "application/octet-stream"))
        .requireSuccess();
  }

  private void interactions(String channel, String hana) {
    scene.call(
        "hana",
        "POST",
        "/rooms/" + kodamaId(channel) + "/commands",
        Map.of("name", "ship", "text", "now"));
    String form =
        services.awaitSlackSigned(RECEIVER, scene.stored("Slack signing secret"), "response_url=");
    scene.store("response_url ticket", form.replaceFirst(".*responses%2F([^&]+).*", "$1"));

    CompletableFuture<EphemeralMessage> received = new CompletableFuture<>();
    KodamaListener listener =
        new KodamaListener() {
          @Override
          public void onEphemeral(EphemeralMessage message) {
            received.complete(message);
          }
        };
    try (var _ = scene.connect("hana", listener)) {
      call("chat.postEphemeral", Map.of("channel", channel, "user", hana, "blocks", BLOCKS));
      EphemeralMessage message = received.orTimeout(1, TimeUnit.MINUTES).join();
      scene.store("ephemeral button token", Objects.requireNonNull(message.buttonToken()));
      scene.store("ephemeral button", message.buttons().getFirst().id());
    }
  }

  private void undeliveredEvents(String room) {
    Response bot =
        scene.admin(
            "POST",
            "/bots",
            Map.of("username", "socket", "display_name", "Socket", "protocol", "slack"));
    scene.call(
        "hana",
        "PUT",
        "/rooms/" + room + "/members/" + bot.text("user_id"),
        Map.of("role", "member"));
    JsonNode socket =
        requireOk(
            scene
                .calls()
                .call(
                    "POST", API + "apps.connections.open", "xapp-" + bot.text("token"), Map.of()));
    scene.store("Socket Mode URL", path(socket.get("url")));
    services.fail(RECEIVER);
    String message = scene.post("hana", room, Map.of("content", MISSED));
    scene.call("hana", "PUT", message + "/reactions/:blossom:", null);
    database.awaitRow("bot_events WHERE attempts > 0");
  }

  private JsonNode call(String method, Map<String, ?> arguments) {
    return requireOk(scene.call(BOT, "POST", API + method, arguments));
  }

  private void view(String... requests) {
    for (String request : requests) {
      requireOk(scene.get(BOT, API + request));
      scene.view(BOT, API + request);
    }
  }

  static JsonNode requireOk(Response response) {
    assertThat(response.body().path("ok").asBoolean()).as("%s", response.body()).isTrue();
    return response.body();
  }

  static String path(JsonNode url) {
    return url.asText().substring(url.asText().indexOf("/slack/"));
  }

  private static String kodamaId(String slackId) {
    return Long.toString(Long.parseLong(slackId.substring(1), Character.MAX_RADIX));
  }

  /** Keeps the events of an archive queued until {@link #verify}. */
  static void holdEvents(ExternalServices services) {
    services.fail(RECEIVER);
  }

  /**
   * Bots do not receive messages that are older than a day. The message's time is in the recorded
   * responses, so it cannot move with the other deadlines.
   */
  private static void releaseEvents(UpgradedServer server) throws SQLException {
    server
        .database()
        .execute(
            "UPDATE messages /* unversioned */ SET accepted_at = now() WHERE content = '"
                + MISSED
                + "'");
    server.services().recover(RECEIVER);
    server.database().execute("UPDATE bot_subscriptions SET due_at = now()");
  }

  static void verify(UpgradedServer server) throws SQLException {
    releaseEvents(server);
    String secret = server.stored("Slack signing secret");
    server.services().awaitSlackSigned(RECEIVER, secret, MISSED);
    server.services().awaitSlackSigned(RECEIVER, secret, "blossom");
    verifySocketMode(server);
    upload(server.calls(), server.link("Slack upload URL"));

    String channel = server.stored("Slack channel");
    String room = "/rooms/" + kodamaId(channel);
    String button = server.get("hana", room + "/messages/1").at("/buttons/0/id").asText();
    server.call("hana", "POST", room + "/messages/1/buttons/" + button, null).requireSuccess();
    server.services().awaitSlackSigned(RECEIVER, secret, "%22build-17%22");
    server
        .call(
            "hana",
            "POST",
            room + "/ephemeral-messages/buttons",
            Map.of(
                "button_token",
                server.token("ephemeral button token"),
                "button_id",
                server.stored("ephemeral button")))
        .requireSuccess();
    server.services().awaitSlackSigned(RECEIVER, secret, "is_ephemeral%22%3Atrue");

    requireOk(
        server.call(
            BOT,
            "POST",
            API + "chat.update",
            Map.of(
                "channel",
                channel,
                "ts",
                server.stored("Slack ts"),
                "text",
                "Shipped",
                "blocks",
                List.of())));
    requireOk(
        server
            .calls()
            .call(
                "POST",
                "/slack/responses/" + server.token("response_url ticket"),
                null,
                Map.of("response_type", "in_channel", "text", "A late response")));
    assertThat(server.get("hana", room + "/messages").findValuesAsText("content"))
        .startsWith("Shipped")
        .endsWith("A late response");
  }

  private static void verifySocketMode(UpgradedServer server) {
    CompletableFuture<Void> delivered = new CompletableFuture<>();
    WebSocket.Listener bot =
        new WebSocket.Listener() {
          private final StringBuilder text = new StringBuilder();

          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
              Matcher envelope = Pattern.compile("\"envelope_id\":\"[^\"]+\"").matcher(text);
              if (envelope.find()) {
                socket.sendText("{" + envelope.group() + "}", true).join();
              }
              if (text.indexOf(MISSED) >= 0) {
                delivered.complete(null);
              }
              text.setLength(0);
            }
            return WebSocket.Listener.super.onText(socket, data, last);
          }
        };
    URI url =
        URI.create(
            "ws://" + server.calls().server().getAuthority() + server.stored("Socket Mode URL"));
    WebSocket socket = server.calls().http().newWebSocketBuilder().buildAsync(url, bot).join();
    try {
      assertThat(delivered).succeedsWithin(ExternalServices.TIMEOUT);
    } finally {
      socket.abort();
    }
  }
}
