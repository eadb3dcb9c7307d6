package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.PlainApiClient.Response;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link ReleaseScenario} with a Slack bot that has an undelivered change of a room,
 * and a block image that belongs to a message.
 */
record SlackRoomScenario(
    ReleaseScenario scene, ExternalServices services, ArchiveDatabase database) {

  private static final String BOT = "Slack room bot token";
  private static final String SECRET = "Slack room bot secret";
  private static final String RECEIVER = "/slack-rooms";
  private static final String MESSAGE = "message with a block image";
  private static final String IMAGE = "block image";
  private static final String MANIFEST =
      """
      display_information: {name: Janitor}
      features:
        bot_user: {display_name: janitor}
      oauth_config:
        scopes: {bot: ["chat:write", "files:write", "channels:read"]}
      settings:
        event_subscriptions: {request_url: "REQUEST_URL", bot_events: [channel_archive]}
      """;

  void run() throws IOException {
    String manifest = MANIFEST.replace("REQUEST_URL", services.receiver(RECEIVER));
    Response bot = scene.admin("POST", "/bots", Map.of("manifest", manifest));
    scene.store(BOT, "xoxb-" + bot.text("token"));
    scene.store(SECRET, bot.text("secret"));
    blockImage(bot.text("user_id"));

    holdEvents(services);
    String room = scene.room("ken", "channel", "spring sale");
    scene.call("ken", "PATCH", "/rooms/" + room, Map.of("archived", true));
    database.awaitRow("bot_events WHERE detail = 'channel_archive " + room + "'");
  }

  private void blockImage(String bot) throws IOException {
    String room = "/rooms/" + scene.room("ken", "channel", "charts");
    scene.call("ken", "PUT", room + "/members/" + bot, Map.of("role", "member"));
    byte[] png = ContentScenario.png(16);
    JsonNode upload =
        call("files.getUploadURLExternal", Map.of("filename", "chart.png", "length", png.length));
    scene.upload(BOT, "POST", SlackScenario.path(upload.get("upload_url")), png).requireSuccess();
    Map<String, ?> file = Map.of("id", upload.get("file_id").asText());
    call("files.completeUploadExternal", Map.of("files", List.of(file)));
    Map<String, ?> image = Map.of("type", "image", "alt_text", "Chart", "slack_file", file);
    call("chat.postMessage", Map.of("channel", "#charts", "blocks", List.of(image)));

    String message = room + "/messages/1";
    scene.store(MESSAGE, message);
    String url = scene.get("ken", message).body().requiredAt("/blocks/0/element/url").asText();
    scene.store(IMAGE, PlainApiClient.path(url));
    scene.get("ken", scene.stored(IMAGE));
    scene.view("ken", message, scene.stored(IMAGE));
  }

  private JsonNode call(String method, Map<String, ?> arguments) {
    return SlackScenario.requireOk(scene.call(BOT, "POST", "/slack/api/" + method, arguments));
  }

  /** Keeps the {@code channel_archive} event queued until {@link #verify}. */
  static void holdEvents(ExternalServices services) {
    services.fail(RECEIVER);
  }

  static void verify(UpgradedServer server) throws SQLException {
    server.services().recover(RECEIVER);
    server.database().execute("UPDATE bot_events SET due_at = now()");
    server.database().execute("UPDATE bot_subscriptions SET due_at = now()");
    server.services().awaitSlackSigned(RECEIVER, server.stored(SECRET), "channel_archive");

    String image = server.stored(IMAGE);
    assertThat(server.call("ken", "GET", image, null).status()).isEqualTo(200);
    server.call("ken", "DELETE", server.stored(MESSAGE), null).requireSuccess();
    await("the image is deleted with its message")
        .atMost(ExternalServices.TIMEOUT)
        .until(() -> server.call("ken", "GET", image, null).status() == 404);
  }
}
