package io.kodama.releases;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.PlainApiClient.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The part of a {@link ReleaseScenario} with external IDs, webhooks, bots, MCP tokens and an
 * import.
 */
record IntegrationScenario(ReleaseScenario scene, ExternalServices counterparts) {

  static final Map<String, ?> EXTERNAL_USER =
      Map.of("users", List.of(Map.of("username", "customer", "external_id", "crm:42")));

  private static final String MATTERMOST =
      """
      {"type":"version","version":1}
      {"type":"team","team":{"name":"a","display_name":"Alder"}}
      {"type":"channel","channel":{"team":"a","name":"old","display_name":"Imported","type":"O"}}
      {"type":"user","user":{"username":"yuzu","teams":[{"name":"a","channels":[{"name":"old"}]}]}}
      {"type":"post","post":{"team":"a","channel":"old","user":"yuzu","message":"from before",\
      "create_at":1777600000000,"attachments":[{"path":"plan.txt"}]}}
      """;

  void run() throws IOException {
    String room = scene.room("sakura", "group", "Alerts", "hana");
    scene.store("integration room", room);
    externalIds();
    bot(room);
    incomingWebhooks(room);
    outgoingWebhooks(room);
    mcpTokens();
    importTeam();
  }

  static Map<String, ?> externalRoom(String member) {
    Map<String, ?> room =
        Map.of("room_type", "group", "external_id", "ticket:7", "member_ids", List.of(member));
    return Map.of("rooms", List.of(room));
  }

  private void externalIds() {
    String user =
        scene
            .admin("POST", "/users", EXTERNAL_USER)
            .requireSuccess()
            .at("/users/0/user_id")
            .asText();
    JsonNode rooms = scene.admin("POST", "/rooms", externalRoom(user)).requireSuccess();
    scene.store("external user", user);
    scene.store("external room", rooms.at("/rooms/0/room_id").textValue());
  }

  private void bot(String room) {
    Response bot =
        scene.admin(
            "POST",
            "/bots",
            Map.of(
                "username",
                "deployer",
                "display_name",
                "Deployer",
                "url",
                counterparts.receiver("/bot"),
                "commands",
                List.of(Map.of("name", "deploy", "description", "Deploys", "hint", "version"))));
    String id = bot.text("user_id");
    Response renewed = scene.admin("POST", "/bots/" + id + "/token", null);
    scene.store("replaced bot token", bot.text("token"));
    scene.store("bot token", renewed.text("token"));
    scene.store("bot secret", renewed.text("secret"));
    scene.call("sakura", "PUT", "/rooms/" + room + "/members/" + id, Map.of("role", "member"));
    Map<String, ?> question =
        Map.of(
            "client_id",
            new UUID(0, 2),
            "content",
            "Deploy now?",
            "buttons",
            List.of(Map.of("id", "approve", "label", "Approve", "style", "primary")));
    String messages = "/rooms/" + room + "/messages";
    scene.calls().call("POST", messages, renewed.text("token"), question).requireSuccess();
    scene.store("button", messages + "/1/buttons/approve");
    scene.view("sakura", "/admin/bots", "/rooms/" + room + "/commands");
  }

  private void incomingWebhooks(String room) {
    String webhooks = "/rooms/" + room + "/webhooks";
    String url =
        PlainApiClient.path(
            scene.call("sakura", "POST", webhooks, Map.of("name", "CI")).text("url"));
    scene.calls().call("POST", url, null, Map.of("text", "Build *passed*")).requireSuccess();
    scene
        .calls()
        .call("POST", url, null, Map.of("text", "Disk", "username", "Grafana"))
        .requireSuccess();
    scene.store("incoming webhook", url);
    Response deleted = scene.call("sakura", "POST", webhooks, Map.of("name", "Old"));
    scene.call("sakura", "DELETE", webhooks + "/" + deleted.text("webhook_id"), null);
    scene.store("deleted incoming webhook", PlainApiClient.path(deleted.text("url")));
    scene.view("sakura", webhooks);
  }

  private void outgoingWebhooks(String room) {
    String listeners = "/rooms/" + room + "/listeners";
    Response working =
        scene.call("sakura", "POST", listeners, Map.of("url", counterparts.receiver("/events")));
    Map<String, ?> failing = Map.of("url", counterparts.receiver(ExternalServices.FAILING));
    String failed = scene.call("sakura", "POST", listeners, failing).text("listener_id");
    scene.post("hana", room, Map.of("content", "delivered once"));
    counterparts.awaitSigned("/events", working.text("secret"), "delivered once");
    scene.store("outgoing webhook secret", working.text("secret"));
    scene.store("failed deliveries", listeners + "/" + failed + "/untold");
    scene.view("sakura", listeners, scene.stored("failed deliveries"));
  }

  private void mcpTokens() {
    Response token = scene.call("hana", "POST", "/auth/assistants", Map.of("name", "Laptop"));
    Response revoked = scene.call("hana", "POST", "/auth/assistants", Map.of("name", "Old"));
    scene.call("hana", "DELETE", "/auth/assistants/" + revoked.text("assistant_id"), null);
    scene.store("MCP token", token.text("token"));
    scene.store("revoked MCP token", revoked.text("token"));
    scene.view("hana", "/auth/assistants");
  }

  private void importTeam() throws IOException {
    scene.view("sakura", runImport(scene.calls(), scene.token("sakura")));
    String room =
        scene
            .get("ken", "/channels?query=Imported")
            .requireSuccess()
            .at("/channels/0/room_id")
            .asText();
    scene.call("ken", "POST", "/rooms/" + room + "/join", null);
    scene.addRoom(room);
    scene.store("imported room", room);
    JsonNode message = scene.get("ken", "/rooms/" + room + "/messages/1").requireSuccess();
    scene.view("ken", "/files/" + message.at("/files/0/file_id").asText());
  }

  /** Imports a Mattermost export with one message and one file. Returns the path of its status. */
  static String runImport(PlainApiClient calls, String token) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("import.jsonl"));
      zip.write(MATTERMOST.getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(new ZipEntry("data/plan.txt"));
      zip.write("the plan".getBytes(StandardCharsets.UTF_8));
    }
    Response started =
        calls.send("POST", "/admin/imports?name=team.zip", token, bytes.toByteArray(), Map.of());
    String status = "/admin/imports/" + started.text("import_id");
    await()
        .atMost(ExternalServices.TIMEOUT)
        .until(() -> !calls.get(status, token).text("state").equals("running"));
    Response result = calls.get(status, token);
    if (!result.text("state").equals("done")) {
      throw new AssertionError("the import failed: " + result.body());
    }
    return status;
  }
}
