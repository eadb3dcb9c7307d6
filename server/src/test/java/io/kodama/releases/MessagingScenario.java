package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.releases.PlainApiClient.Response;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The part of a {@link ReleaseScenario} with polls, forwards, link previews, streamed answers,
 * finished calls, scheduled messages, drafts, notification options and sidebars.
 */
record MessagingScenario(
    ReleaseScenario scene, ExternalServices services, ArchiveDatabase database) {

  void run() throws IOException, SQLException {
    String room = scene.room("sakura", "group", "Planning", "Ren.Ito", "hana", "ken");
    scene.call("sakura", "PATCH", "/rooms/" + room, Map.of("topic", "春の計画"));
    streams(room);
    polls(room);
    forwards(room);
    linkPreviews(room);
    mentions(room);
    calls(room);
    scheduledMessages(room);
    draft(room);
    notificationOptions(room);
    noteToSelf();
    Map<String, ?> section = Map.of("name", "仕事", "room_ids", List.of(room), "collapsed", true);
    scene.call(
        "hana",
        "PUT",
        "/users/me/sidebar",
        Map.of("rev", 0, "sections", List.of(section), "favorites", List.of(scene.stored("room"))));
    scene.call(
        "Ren.Ito",
        "PATCH",
        "/users/me/notifications/email",
        Map.of("enabled", false, "language", "ja"));
    scene.view("hana", "/users/me/sidebar");
    scene.view("Ren.Ito", "/users/me/notifications/email");
    database.awaitRow("message_changes WHERE extras ->> 'interrupted' = 'true'");
  }

  private void streams(String room) {
    String finished = startStream(scene, "sakura", room);
    scene.call(
        "bot token", "POST", finished + "/finish", Map.of("content", "The build has passed."));
    scene.view("hana", finished, startStream(scene, "sakura", room));
  }

  /** Adds the bot to a room, lets it write the first words of an answer, and returns the path. */
  static String startStream(ReleaseScenario scene, String owner, String room) {
    String path = "/rooms/" + room;
    scene.call(
        owner,
        "PUT",
        path + "/members/" + scene.get("bot token", "/users/me").text("user_id"),
        Map.of("role", "member"));
    Response started =
        scene.call("bot token", "POST", path + "/streams", Map.of("client_id", UUID.randomUUID()));
    String stream = path + "/streams/" + started.body().get("seq");
    scene.call("bot token", "POST", stream + "/append", Map.of("offset", 0, "text", "The build"));
    return stream;
  }

  private void polls(String room) {
    List<String> options = List.of("寿司", "Ramen", "Curry");
    String open =
        scene.post(
            "hana",
            room,
            Map.of("content", "Lunch?", "poll", Map.of("options", options, "multiple", true)));
    scene.call("ken", "PUT", open + "/vote", Map.of("options", List.of(0, 2)));
    scene.call("sakura", "PUT", open + "/vote", Map.of("options", List.of(0)));
    String closed =
        scene.post(
            "hana",
            room,
            Map.of("content", "Dinner?", "poll", Map.of("options", options, "anonymous", true)));
    scene.call("ken", "PUT", closed + "/vote", Map.of("options", List.of(1)));
    scene.call("hana", "POST", closed + "/poll/close", null);
    String request =
        scene.post("sakura", room, Map.of("content", "Please confirm", "confirm", true));
    scene.call("ken", "PUT", request + "/confirmation", null);
    scene.call("hana", "PUT", request + "/confirmation", null);
    scene.call("hana", "DELETE", request + "/confirmation", null);
    scene.store("open poll", open);
    scene.store("closed poll", closed);
    scene.view("ken", open, closed, request);
    scene.view("sakura", request + "/readers?state=confirmed");
  }

  /** The source is deleted, so only the forward keeps the file. */
  private void forwards(String room) throws IOException {
    String source = scene.stored("imported room");
    String file =
        scene
            .upload(
                "ken", "POST", "/rooms/" + source + "/files?name=map.png", ContentScenario.png(600))
            .text("file_id");
    String original =
        scene.post("ken", source, Map.of("content", "The map", "file_ids", List.of(file)));
    String forward =
        scene.post(
            "ken",
            room,
            Map.of(
                "content",
                "FYI",
                "forward",
                Map.of("room_id", source, "seq", ReleaseScenario.seq(original))));
    scene.call("ken", "DELETE", original, null);
    scene.view(
        "hana",
        "/files/"
            + scene.get("hana", forward).body().requiredAt("/forwarded/files/0/file_id").asText());
  }

  private void linkPreviews(String room) {
    scene.admin("PATCH", "/settings", Map.of("link_previews", true));
    Map<String, ?> link = Map.of("content", services.receiver(ExternalServices.PAGE));
    scene.call("hana", "DELETE", scene.post("hana", room, link) + "/links", null);
    String message = scene.post("hana", room, link);
    JsonNode image =
        await()
            .atMost(ExternalServices.TIMEOUT)
            .until(
                () -> scene.get("ken", message).body().at("/links/0/image_url"),
                JsonNode::isTextual);
    scene.view("ken", PlainApiClient.path(image.asText()));
  }

  /** The newer of two mentions is read, and a reminder of it has been sent. */
  private void mentions(String room) throws SQLException {
    scene.post("ken", room, Map.of("content", "@hana first"));
    String second = scene.post("ken", room, Map.of("content", "@hana second"));
    scene.call(
        "hana",
        "POST",
        "/rooms/" + room + "/mentions/read",
        Map.of("seqs", List.of(ReleaseScenario.seq(second))));
    scene.call("hana", "PUT", "/devices/phone-2/push", Map.of("kind", "log"));
    scene.call(
        "hana",
        "PUT",
        "/saved/" + scene.get("hana", second).text("message_id"),
        Map.of("remind_at", tomorrow()));
    database.execute("UPDATE saved_messages SET remind_at = now() WHERE remind_at IS NOT NULL");
    database.awaitRow("saved_messages WHERE reminded_at IS NOT NULL");
  }

  private void calls(String room) {
    String call = "/rooms/" + room + "/call";
    try (KodamaClient hana = scene.connect("hana", new KodamaListener() {});
        KodamaClient ken = scene.connect("ken", new KodamaListener() {})) {
      scene.post("sakura", room, Map.of("content", "@here can we talk?"));
      Map<String, ?> caller = Map.of("session_id", sessionId(hana));
      Map<String, ?> callee = Map.of("session_id", sessionId(ken));
      scene.call("hana", "POST", call, caller);
      scene.call("hana", "POST", call + "/leave", caller);
      database.awaitRow("message_changes WHERE extras #>> '{call,missed}' = 'true'");
      scene.call("hana", "POST", call, caller);
      scene.call("ken", "POST", call, callee);
      database.awaitRow("calls WHERE active_at < now() - interval '1 s'");
      scene.call("hana", "POST", call + "/leave", caller);
      scene.call("ken", "POST", call + "/leave", callee);
      database.awaitRow("message_changes WHERE extras #>> '{call,missed}' = 'false'");
    }
  }

  static String sessionId(KodamaClient client) {
    return client.online().toCompletableFuture().join().sessionId();
  }

  private void notificationOptions(String room) {
    String path = "/users/me/notifications";
    scene.call("ken", "PUT", path + "/keywords", Map.of("keywords", List.of("予算")));
    scene.post("sakura", room, Map.of("content", "来期の予算です"));
    database.awaitRow("mentions WHERE via_keyword");
    scene.call("ken", "PUT", path + "/pause", Map.of("until", tomorrow()));
    scene.call("ken", "PUT", path + "/large-channels", Map.of("level", "all"));
    scene.call(
        "ken",
        "PUT",
        "/users/me/locale",
        Map.of("language", "pt-BR", "time_zone", "America/Sao_Paulo"));
    scene.view("ken", path + "/email");
  }

  private void noteToSelf() {
    Map<String, ?> body =
        Map.of("room_type", "direct", "member_ids", List.of(scene.id("hana")), "unique", true);
    String room = scene.call("hana", "POST", "/rooms", body).text("room_id");
    scene.addRoom(room);
    scene.post("hana", room, Map.of("content", "A note to self"));
  }

  private void draft(String room) {
    String file =
        scene
            .upload("hana", "POST", "/rooms/" + room + "/files?name=a.bin", new byte[] {1})
            .text("file_id");
    scene.call(
        "hana",
        "PUT",
        "/drafts",
        Map.of(
            "room_id",
            room,
            "thread_seq",
            1,
            "rev",
            0,
            "content",
            "書きかけ",
            "file_ids",
            List.of(file),
            "device_id",
            "laptop",
            "write_seq",
            1));
    scene.view("hana", "/drafts");
  }

  /** Leaves one message that was cancelled, one that was sent and one that failed. */
  private void scheduledMessages(String room) throws SQLException {
    scene.call(
        "ken", "DELETE", schedule(scene, "ken", room, Map.of("content", "Never mind")), null);
    schedule(scene, "ken", room, Map.of("content", "Sent on schedule"));
    schedule(scene, "Ren.Ito", room, Map.of("content", "Too late"));
    scene.call("Ren.Ito", "POST", "/rooms/" + room + "/leave", null);
    scene.call("sakura", "PATCH", "/rooms/" + room, Map.of("name", "Spring planning"));
    database.execute("UPDATE scheduled_messages SET due_at = now() WHERE state = 'waiting'");
    database.awaitRow("scheduled_messages WHERE state = 'sent'");
    database.awaitRow("scheduled_messages WHERE state = 'failed'");
    scene.view("ken", "/scheduled");
    scene.view("Ren.Ito", "/scheduled");
  }

  /** Schedules a message for tomorrow and returns its path. */
  static String schedule(
      ReleaseScenario scene, String username, String room, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.putAll(Map.of("client_id", UUID.randomUUID(), "room_id", room, "send_at", tomorrow()));
    return "/scheduled/" + scene.call(username, "POST", "/scheduled", body).text("scheduled_id");
  }

  static String tomorrow() {
    return Instant.now().plus(Duration.ofDays(1)).toString();
  }

  /** A new vote must replace the recorded one. */
  static void verify(UpgradedServer server) {
    String poll = server.stored("open poll");
    Map<String, ?> vote = Map.of("options", List.of(1));
    server.call("ken", "PUT", poll + "/vote", vote).requireSuccess();
    assertThat(server.get("ken", poll).get("poll").findValuesAsText("count"))
        .containsExactly("1", "1", "0");
    assertThat(server.call("hana", "PUT", server.stored("closed poll") + "/vote", vote).code())
        .isEqualTo("closed");
  }
}
