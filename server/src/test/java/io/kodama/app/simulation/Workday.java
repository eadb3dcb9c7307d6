package io.kodama.app.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.releases.ExternalServices;
import io.kodama.releases.PlainApiClient;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * One day's use of most features. It abandons sessions, uploads and invitations as users do, and
 * leaves the number of active users, rooms and integrations unchanged.
 */
final class Workday {

  private static final Map<String, ?> MEMBER = Map.of("role", "member");

  private final SimulatedServer server;
  private final ExternalServices services;
  private final SimulatedUser ann;
  private final SimulatedUser bob;
  private final String room;
  private final String roomPath;
  private final String bot;
  private final String incomingWebhook;

  /**
   * @param ann an administrator
   */
  Workday(SimulatedServer server, ExternalServices services, SimulatedUser ann, SimulatedUser bob) {
    this.server = server;
    this.services = services;
    this.ann = ann;
    this.bob = bob;
    room = ann.createRoom("General", bob);
    roomPath = "/rooms/" + room;
    ann.call("PATCH", "/admin/settings", Map.of("link_previews", true));
    ann.call("PATCH", "/admin/users/" + bob.id(), Map.of("email", "bob@example.com"));
    bob.call("PUT", "/devices/laptop/push", Map.of("kind", "log"));
    bot =
        ann.call(
                "POST",
                "/admin/bots",
                Map.of("username", "ops", "display_name", "Ops", "protocol", "slack"))
            .text("user_id");
    ann.call("PUT", roomPath + "/members/" + bot, MEMBER);
    incomingWebhook =
        PlainApiClient.path(
            ann.call("POST", roomPath + "/webhooks", Map.of("name", "CI")).text("url"));
    ann.call(
        "POST",
        roomPath + "/outgoing-webhooks",
        Map.of("url", services.receiver(ExternalServices.FAILING)));
  }

  void run() throws Exception {
    chat();
    planAhead();
    abandonCredentials();
    abandonUploads();
    useIntegrations();
    runProjectWithGuest();
    missCall();
    importAndExport();
    leaveOrphanedAttempt();
  }

  private void chat() {
    JsonNode question =
        ann.send(
            room,
            Map.of("content", "@bob Lunch?", "poll", Map.of("options", List.of("Yes", "No"))));
    String path = SimulatedUser.path(question);
    bob.call("PUT", path + "/vote", Map.of("options", List.of(0)));
    bob.call("PUT", path + "/reactions/%F0%9F%91%8D");
    ann.call("PUT", path + "/pin");
    bob.call(
        "PUT", "/saved/" + question.get("message_id").asText(), Map.of("remind_at", inAnHour()));
    bob.call("PUT", "/sync", Map.of("cursors", Map.of(room, question.get("seq"))));
    JsonNode reply =
        bob.send(
            room,
            Map.of(
                "content",
                "The menu",
                "thread_seq",
                question.get("seq"),
                "file_ids",
                List.of(bob.upload(room, "Soba"))));
    bob.call("PATCH", SimulatedUser.path(reply), Map.of("content", "Today's menu"));
    ann.send(
        room,
        Map.of("content", "@bob FYI", "forward", Map.of("room_id", room, "seq", reply.get("seq"))));
    bob.call("DELETE", SimulatedUser.path(reply));
    ann.send(room, Map.of("content", services.receiver(ExternalServices.PAGE)));
  }

  private void planAhead() {
    ann.call(
        "POST",
        "/scheduled",
        Map.of(
            "room_id",
            room,
            "client_id",
            UUID.randomUUID(),
            "content",
            "Scheduled on day " + server.day(),
            "send_at",
            inAnHour()));
    ann.call("PUT", roomPath + "/notifications", Map.of("muted_until", inAnHour()));
    bob.call(
        "PATCH", "/users/me", Map.of("status", Map.of("text", "At lunch", "until", inAnHour())));
  }

  void assertScheduledMessageWasSent(int day) {
    assertThat(bob.get(roomPath + "/messages?limit=10").findValuesAsText("content"))
        .containsOnlyOnce("Scheduled on day " + day);
  }

  private void abandonCredentials() {
    PlainApiClient api = server.api();
    String device = "phone-" + server.day();
    String token =
        api.call(
                "POST",
                "/auth/login",
                null,
                Map.of("username", "bob", "password", SimulatedUser.PASSWORD, "device_id", device))
            .text("access_token");
    api.call("PUT", "/devices/" + device + "/push", token, Map.of("kind", "log")).requireSuccess();
    ann.call(
        "POST",
        "/invites/emails",
        Map.of("emails", List.of("day" + server.day() + "@example.com")));
    String issued =
        ann.call("POST", "/admin/tokens", Map.of("user_ids", List.of(bob.id())))
            .body()
            .findPath("access_token")
            .asText();
    api.call("POST", "/auth/assistants", issued, Map.of("name", "Assistant")).requireSuccess();
    api.call(
            "POST",
            "/oauth/register",
            null,
            Map.of(
                "client_name",
                "Assistant",
                "redirect_uris",
                List.of(services.receiver("/callback"))))
        .requireSuccess();
  }

  private void abandonUploads() {
    bob.upload(room, "Never sent");
    server
        .api()
        .send(
            "POST",
            roomPath + "/uploads",
            bob.token(),
            "Half".getBytes(UTF_8),
            Map.of(
                "Tus-Resumable",
                "1.0.0",
                "Upload-Length",
                "8",
                "Upload-Metadata",
                "filename aGFsZi50eHQ=",
                "Content-Type",
                "application/offset+octet-stream"))
        .requireSuccess();
  }

  /** The bot never connects to receive its events, and never finishes its answer. */
  private void useIntegrations() {
    PlainApiClient api = server.api();
    api.call("POST", incomingWebhook, null, Map.of("text", "Build passed")).requireSuccess();
    String token = ann.call("POST", "/admin/bots/" + bot + "/token").text("token");
    assertThat(
            api.call("POST", "/slack/api/apps.connections.open", "xapp-" + token, Map.of())
                .text("url"))
        .isNotEmpty();
    api.call("POST", roomPath + "/streams", token, Map.of("client_id", UUID.randomUUID()))
        .requireSuccess();
  }

  private void runProjectWithGuest() {
    String project = ann.createRoom("Project", bob);
    String path = "/rooms/" + project;
    String invitation =
        ann.call("POST", "/invites", Map.of("room_ids", List.of(project), "guest", true))
            .text("code");
    SimulatedUser guest =
        new SimulatedUser(server, "guest" + server.day(), Map.of("invite", invitation));
    String group =
        "/admin/groups/"
            + ann.call(
                    "POST",
                    "/admin/groups",
                    Map.of("handle", "project", "name", "Project", "room_ids", List.of(project)))
                .text("group_id");
    ann.call("PUT", group + "/members/" + bob.id());
    ann.call("PUT", path + "/members/" + bot, MEMBER);
    ann.call("POST", path + "/outgoing-webhooks", Map.of("url", services.receiver("/events")));
    ann.call("PATCH", path, Map.of("slow_mode_s", 10));
    String hold =
        ann.call("POST", "/admin/holds", Map.of("user_id", guest.id(), "reason", "Dispute"))
            .text("hold_id");
    String offer =
        SimulatedUser.path(
            guest.send(
                project,
                Map.of(
                    "content",
                    "@bob Buy now",
                    "confirm",
                    true,
                    "file_ids",
                    List.of(guest.upload(project, "Offer")))));
    bob.call("PUT", offer + "/confirmation");
    bob.call("PUT", offer + "/reactions/%F0%9F%91%8E");
    bob.call("POST", offer + "/report", Map.of("reason", "Spam"));
    bob.call("PUT", "/blocks/" + guest.id());
    ann.call("PUT", path + "/bans/" + guest.id(), Map.of("until", inAnHour()));
    ann.call("PATCH", path, Map.of("name", "Finished project"));
    for (String finished :
        List.of(group, path, "/admin/users/" + guest.id(), "/admin/holds/" + hold)) {
      ann.call("DELETE", finished);
    }
  }

  private void missCall() throws Exception {
    try (RawConnection connection = RawConnection.open(server.api().server())) {
      connection.sendText(
"""
{"type":"hello","token":"%s","device_id":"laptop","features":["calls"]}
"""
              .formatted(ann.token()));
      Map<String, ?> session =
          Map.of(
              "session_id",
              connection.await(ServerFrame.Welcome.class, Duration.ofMinutes(1)).sessionId());
      ann.call("POST", roomPath + "/call", session);
      ann.call("POST", roomPath + "/call/leave", session);
    }
  }

  private void importAndExport() {
    byte[] file =
        """
        {"type":"version","version":1}
        {"type":"team","team":{"name":"a","display_name":"Alder"}}
        {"type":"channel","channel":{"team":"a","name":"old","display_name":"Imported","type":"O"}}
        {"type":"user","user":{"username":"yuzu","teams":[{"name":"a","channels":[{"name":"old"}]}]}}
        {"type":"post","post":{"team":"a","channel":"old","user":"yuzu","message":"Imported","create_at":%d}}
        """
            .formatted(server.now().toEpochMilli())
            .getBytes(UTF_8);
    String id =
        server
            .api()
            .send("POST", "/admin/imports?name=team.jsonl", ann.token(), file, Map.of())
            .text("import_id");
    JsonNode result =
        await()
            .until(
                () -> ann.get("/admin/imports/" + id),
                status -> !status.get("state").asText().equals("running"));
    assertThat(result.get("state").asText()).as("%s", result).isEqualTo("done");
    ann.call("GET", PlainApiClient.path(ann.call("POST", "/admin/exports").text("url")));
  }

  /** Adds the row that remains if a queue item is deleted after it has crashed the server. */
  private void leaveOrphanedAttempt() throws IOException, SQLException {
    try (Connection database = server.connect();
        Statement sql = database.createStatement()) {
      sql.execute(
          "INSERT INTO job_attempts (job, item) VALUES ('email-delivery', 'day %d')"
              .formatted(server.day()));
    }
  }

  private String inAnHour() {
    return server.now().plus(Duration.ofHours(1)).toString();
  }
}
