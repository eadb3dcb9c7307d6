package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.releases.PlainApiClient.Response;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * The part of a {@link ReleaseScenario} with a Slack bot from a manifest: its Home tab, an open
 * modal with two views, images in blocks and an agent thread.
 */
record SlackViewScenario(ReleaseScenario scene, ExternalServices services) {

  private static final String BOT = "Slack app token";
  private static final String SECRET = "Slack app secret";
  private static final String RECEIVER = "/slack-app";
  private static final String VIEWS = "/views?tab_id=first";
  private static final String MANIFEST =
      """
      display_information: {name: Tickets}
      features:
        bot_user: {display_name: tickets}
        app_home: {home_tab_enabled: true, messages_tab_enabled: true}
        shortcuts: [{type: message, callback_id: file, name: File a ticket, description: From this message}]
      oauth_config:
        scopes: {bot: ["chat:write", "files:write", "im:history", "channels:read", commands]}
      settings:
        event_subscriptions: {request_url: "REQUEST_URL", bot_events: [channel_created]}
        interactivity: {is_enabled: true, request_url: "REQUEST_URL"}
      """;

  void run() throws IOException {
    Response bot =
        scene.admin(
            "POST",
            "/bots",
            Map.of("manifest", MANIFEST.replace("REQUEST_URL", services.receiver(RECEIVER))));
    scene.store(BOT, "xoxb-" + bot.text("token"));
    scene.store(SECRET, bot.text("secret"));
    String botPath = "/bots/" + bot.text("user_id");
    String room =
        scene
            .call(
                "hana",
                "POST",
                "/rooms",
                Map.of("room_type", "direct", "member_ids", List.of(bot.text("user_id"))))
            .text("room_id");
    scene.addRoom(room);
    scene.post("hana", room, Map.of("content", "The printer is jammed"));
    scene.call(
        "hana",
        "POST",
        botPath + "/shortcuts",
        Map.of("callback_id", "file", "room_id", room, "seq", 1, "tab_id", "first"));
    JsonNode shortcut = awaitPayload("message_action");

    modal(shortcut);
    agentThread(shortcut.at("/channel/id").asText(), shortcut.at("/message/ts").asText());
    call(
        "views.publish",
        Map.of(
            "user_id",
            shortcut.at("/user/id").asText(),
            "view",
            Map.of("type", "home", "blocks", images())));
    scene.view(
        "hana",
        "/shortcuts",
        botPath + "/home",
        VIEWS,
        "/rooms/" + room + "/agent-threads?thread_seq=1");
  }

  private void modal(JsonNode shortcut) throws IOException {
    Map<String, ?> button = Map.of("type", "button", "action_id", "more", "text", text("More"));
    call(
        "views.open",
        Map.of(
            "trigger_id",
            shortcut.get("trigger_id"),
            "view",
            view("first", Map.of("type", "actions", "elements", List.of(button)))));
    JsonNode first = scene.get("hana", VIEWS).body().requiredAt("/views/0");
    scene.call(
        "hana",
        "POST",
        "/views/" + first.get("view_id").asText() + "/actions",
        Map.of("control_id", first.findPath("id").asText(), "tab_id", "first"));
    Map<String, ?> input =
        Map.of(
            "type", "input", "label", text("Floor"), "element", Map.of("type", "plain_text_input"));
    call(
        "views.push",
        Map.of(
            "trigger_id",
            awaitPayload("block_actions").get("trigger_id"),
            "view",
            view("second", input)));
    call("views.update", Map.of("external_id", "second", "view", view("second", input)));
  }

  private static Map<String, ?> view(String name, Map<String, ?> block) {
    return Map.of(
        "type",
        "modal",
        "external_id",
        name,
        "private_metadata",
        "ticket-17",
        "title",
        text(name),
        "submit",
        text("Send"),
        "blocks",
        List.of(block));
  }

  private static Map<String, ?> text(String text) {
    return Map.of("type", "plain_text", "text", text);
  }

  private void agentThread(String channel, String ts) {
    call(
        "agents.sessions.setStatus",
        Map.of("channel_id", channel, "thread_ts", ts, "status", "suspended", "title", "Printer"));
    call(
        "assistant.threads.setSuggestedPrompts",
        Map.of(
            "channel_id",
            channel,
            "thread_ts",
            ts,
            "prompts",
            List.of(Map.of("title", "Status", "message", "Any news?"))));
  }

  /** Returns the blocks of an uploaded and an external image. */
  private List<?> images() throws IOException {
    byte[] png = ContentScenario.png(32);
    JsonNode upload =
        call("files.getUploadURLExternal", Map.of("filename", "logo.png", "length", png.length));
    scene.upload(BOT, "POST", SlackScenario.path(upload.get("upload_url")), png).requireSuccess();
    Map<String, ?> file = Map.of("id", upload.get("file_id").asText());
    call("files.completeUploadExternal", Map.of("files", List.of(file)));
    return List.of(
        Map.of("type", "image", "alt_text", "Logo", "slack_file", file),
        Map.of("type", "image", "alt_text", "Chart", "image_url", services.receiver("/image")));
  }

  private JsonNode awaitPayload(String type) throws IOException {
    String form = services.awaitSlackSigned(RECEIVER, scene.stored(SECRET), type);
    return new ObjectMapper()
        .readTree(URLDecoder.decode(form.substring("payload=".length()), StandardCharsets.UTF_8));
  }

  private JsonNode call(String method, Map<String, ?> arguments) {
    return SlackScenario.requireOk(scene.call(BOT, "POST", "/slack/api/" + method, arguments));
  }

  /** Submits the modal that the release opened. */
  static void verify(UpgradedServer server) {
    JsonNode view = server.get("hana", VIEWS).requiredAt("/views/1");
    Map<String, ?> state = Map.of(view.findPath("id").asText(), List.of("third-floor"));
    server
        .call(
            "hana",
            "POST",
            "/views/" + view.get("view_id").asText() + "/submit",
            Map.of("version", view.get("version"), "state", state))
        .requireSuccess();

    assertThat(
            server.services().awaitSlackSigned(RECEIVER, server.stored(SECRET), "view_submission"))
        .contains("third-floor", "ticket-17");
  }
}
