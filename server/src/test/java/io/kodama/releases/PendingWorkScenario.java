package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The part of a {@link ReleaseScenario} with work that the next release must finish: scheduled
 * messages, a reminder, an email, a call, a stream, a link preview and a group sync. It uses a room
 * of unlisted users, so that the background jobs change no recorded response.
 */
record PendingWorkScenario(
    ReleaseScenario scene, ExternalServices services, ArchiveDatabase database) {

  private static final String ROOM = "pending room";

  void run() throws SQLException {
    List.of("mio", "taro", "jiro", "busy").forEach(scene::signUpUnlisted);
    String room = scene.room("mio", "group", "Night shift", "taro", "jiro", "busy");
    scene.store(ROOM, room);
    scene.admin("PATCH", "/users/" + scene.id("jiro"), Map.of("email", "jiro@example.com"));
    for (String user : List.of("taro", "jiro")) {
      scene.call(
          user, "PUT", "/devices/" + scene.user(user).device() + "/push", Map.of("kind", "log"));
    }
    String mention = scene.post("mio", room, Map.of("content", "@jiro are you there?"));
    scene.call(
        "taro",
        "PUT",
        "/saved/" + scene.get("taro", mention).text("message_id"),
        Map.of("remind_at", MessagingScenario.tomorrow()));

    String file =
        scene
            .upload(
                "mio",
                "POST",
                "/rooms/" + room + "/files?name=agenda.txt",
                "agenda".getBytes(StandardCharsets.UTF_8))
            .text("file_id");
    String scheduled =
        MessagingScenario.schedule(
            scene, "mio", room, Map.of("content", "Draft", "file_ids", List.of(file)));
    scene.call("mio", "PATCH", scheduled, Map.of("content", "Still waiting"));
    MessagingScenario.schedule(scene, "taro", room, Map.of("content", "Being sent"));
    scene.store("scheduled file", "/files/" + file);
    scene.view("mio", "/scheduled");

    Map<String, ?> group =
        Map.of("handle", "on-call", "name", "On call", "room_ids", List.of(room));
    scene.store(
        "pending group", "/groups/" + scene.admin("POST", "/groups", group).text("group_id"));
    scene.signUpUnlisted("leaving");
    scene.admin("PUT", scene.stored("pending group") + "/members/" + scene.id("leaving"), null);
    scene.store(
        "stream webhook secret",
        scene
            .call(
                "mio",
                "POST",
                "/rooms/" + room + "/outgoing-webhooks",
                Map.of("url", services.receiver("/streams")))
            .text("secret"));

    String jiro = " WHERE user_id = " + scene.id("jiro");
    database.awaitRow("email_recipients" + jiro + " AND next_at > now()");
    database.awaitRow("push_log" + jiro);
    scene.store(
        "unsubscribe token",
        database.value("SELECT unsubscribe_token FROM email_recipients" + jiro));
  }

  /**
   * Starts work that takes only moments, and blocks it with locks. Requires an open transaction.
   */
  void startAndBlock() throws SQLException {
    String room = scene.stored(ROOM);
    startMeeting("/rooms/" + room + "/call");
    database.execute("LOCK TABLE link_images IN SHARE MODE");
    scene.store(
        "pending link",
        scene.post("mio", room, Map.of("content", services.receiver(ExternalServices.PAGE))));
    scene.store("open stream", MessagingScenario.startStream(scene, "mio", room));
    database.execute("SELECT FROM rooms WHERE room_id = " + room + " FOR NO KEY UPDATE");
    database.awaitRow("listeners WHERE streaming_seqs <> '{}'");

    String scheduled =
        scene.get("taro", "/scheduled").body().at("/scheduled/0/scheduled_id").asText();
    scene.call(
        "taro",
        "PATCH",
        "/scheduled/" + scheduled,
        Map.of("send_at", Instant.now().plusSeconds(2).toString()));
    database.awaitRow("scheduled_messages WHERE state = 'sending'");

    // One member replaces another, so the recorded number of members stays correct.
    String members = scene.stored("pending group") + "/members/";
    scene.admin("DELETE", members + scene.id("leaving"), null);
    scene.admin("PUT", members + scene.id("wary"), null);
  }

  /** Leaves two participants, a user who has declined, and one whose device rings. */
  private void startMeeting(String call) throws SQLException {
    scene.admin(
        "PATCH",
        "/settings",
        Map.of("meeting_url_template", ExternalServices.PUBLIC_URL + "/meet/{id}"));
    for (String user : List.of("mio", "taro")) {
      try (KodamaClient client = scene.connect(user, new KodamaListener() {})) {
        String session = MessagingScenario.sessionId(client);
        scene.call(user, "POST", call, Map.of("session_id", session, "meeting", true));
        scene.store("call session of " + user, session);
      }
    }
    scene.call("busy", "POST", call + "/decline", null);
    database.execute("SELECT FROM call_participants FOR SHARE");
    scene.view("jiro", call);
  }

  static void verify(UpgradedServer server) throws SQLException {
    String room = "/rooms/" + server.stored(ROOM);
    server
        .database()
        .execute("UPDATE scheduled_messages SET due_at = now() WHERE due_at IS NOT NULL");
    for (String user : List.of("mio", "taro")) {
      server
          .call(
              user,
              "POST",
              room + "/call/leave",
              Map.of("session_id", server.stored("call session of " + user)))
          .requireSuccess();
    }
    server
        .call(
            "bot token",
            "POST",
            server.stored("open stream") + "/finish",
            Map.of("content", "Finished later"))
        .requireSuccess();
    server
        .services()
        .awaitSigned("/streams", server.stored("stream webhook secret"), "Finished later");
    await()
        .atMost(ExternalServices.TIMEOUT)
        .untilAsserted(
            () -> {
              JsonNode messages = server.get("mio", room + "/messages");
              assertThat(messages.findValuesAsText("content"))
                  .containsOnlyOnce("Still waiting", "Being sent", "Finished later");
              assertThat(messages.findPath("call").path("user_ids")).hasSize(2);
              assertThat(
                      server
                          .get("mio", server.stored("pending link"))
                          .at("/links/0/title")
                          .asText())
                  .isEqualTo("Cherry forecast");
              assertThat(server.get("taro", "/saved").findValues("reminded_at")).hasSize(1);
              assertThat(server.get("mio", room + "/members").findValuesAsText("username"))
                  .contains("wary")
                  .doesNotContain("leaving");
            });
    assertThat(server.call("taro", "GET", server.stored("scheduled file"), null).bytes())
        .asString()
        .isEqualTo("agenda");

    String unsubscribe =
        server
            .services()
            .awaitEmail(
                Pattern.compile("(/email/unsubscribe/" + server.stored("unsubscribe token") + ")"));
    server.calls().call("POST", unsubscribe, null, null).requireSuccess();
    assertThat(server.get("jiro", "/users/me/notifications/email").get("enabled").asBoolean())
        .isFalse();
  }
}
