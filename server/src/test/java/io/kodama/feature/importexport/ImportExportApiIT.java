package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.feature.importexport.imports.TestZips;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests imports by administrators and exports by members through the routes of the web app. */
@Tag("system")
class ImportExportApiIT {

  private static final String LINE_CHAT =
      "[LINE] ゆずとのトーク履歴\n保存日時：2026/05/12 21:40\n\n2026/05/11(月)\n09:00\tゆず\tおはよう\n09:01\tまる\tはい\n";

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private String api = "";

  private HttpResponse<byte[]> call(String token, String method, String path, String body)
      throws IOException, InterruptedException {
    return call(token, method, path, body.getBytes(StandardCharsets.UTF_8));
  }

  private HttpResponse<byte[]> call(String token, String method, String path, byte[] body)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create(api + path))
            .header("Authorization", "Bearer " + token)
            .method(method, BodyPublishers.ofByteArray(body))
            .build(),
        BodyHandlers.ofByteArray());
  }

  private String register(String name) throws IOException, InterruptedException {
    String account = "{\"username\":\"%s\",\"password\":\"correct horse\"}".formatted(name);
    return JSON.readTree(call("", "POST", "/auth/register", account).body())
        .get("access_token")
        .textValue();
  }

  private JsonNode runImport(String token, String query, String file) throws Exception {
    return runImport(token, query, file.getBytes(StandardCharsets.UTF_8));
  }

  private JsonNode runImport(String token, String query, byte[] file) throws Exception {
    JsonNode started = JSON.readTree(call(token, "POST", "/admin/imports" + query, file).body());
    String path = "/admin/imports/" + started.get("import_id").textValue();
    await()
        .until(
            () ->
                !JSON.readTree(call(token, "GET", path, "").body())
                    .get("state")
                    .textValue()
                    .equals("running"));
    return JSON.readTree(call(token, "GET", path, "").body());
  }

  @Test
  void shouldServeFullExportToAdminOnce() throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server server = TestServers.start(folder)) {
      api = server.url() + "/api/v1";
      String admin = register("ann");
      String other = register("ben");
      String room =
          JSON.readTree(call(other, "POST", "/rooms", "{\"room_type\":\"group\"}").body())
              .get("room_id")
              .textValue();
      String message =
          "{\"client_id\":\"%s\",\"content\":\"among us\"}".formatted(UUID.randomUUID());
      assertThat(call(other, "POST", "/rooms/" + room + "/messages", message).statusCode())
          .isEqualTo(202);

      JsonNode started = JSON.readTree(call(admin, "POST", "/admin/exports", "").body());
      String url = started.get("url").textValue().substring("/api/v1".length());
      String progress = "/admin/exports/" + started.get("export_id").textValue();
      assertThat(call("", "GET", url.replaceAll("=.*", "=1.2.3"), "").statusCode()).isEqualTo(404);
      assertThat(call(other, "POST", "/admin/exports", "").statusCode()).isEqualTo(403);

      HttpResponse<byte[]> taken = call("", "GET", url, "");
      assertThat(taken.headers().firstValue("Content-Disposition"))
          .contains("attachment; filename=\"kodama-kodama.zip\"");
      try (ZipInputStream zip =
          new ZipInputStream(new ByteArrayInputStream(taken.body()), StandardCharsets.UTF_8)) {
        assertThat(zip.getNextEntry().getName()).isEqualTo("kodama.jsonl");
        assertThat(new String(zip.readAllBytes(), StandardCharsets.UTF_8)).contains("among us");
      }
      JsonNode done = JSON.readTree(call(admin, "GET", progress, "").body());
      assertThat(done.get("state").textValue()).isEqualTo("done");
      assertThat(done.get("rooms")).isEqualTo(done.get("all_rooms"));
      assertThat(done.get("messages").intValue()).isEqualTo(1);
      assertThat(call("", "GET", url, "").statusCode()).as("again").isEqualTo(403);
      assertThat(new String(call(admin, "GET", "/admin/audit", "").body(), StandardCharsets.UTF_8))
          .contains("\"rooms_exported\"");
    }
  }

  @Test
  void shouldExportEmailsOnlyToAdminsAndFailEmptyImport() throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server server = TestServers.start(folder)) {
      api = server.url() + "/api/v1";
      String admin = register("ann");
      String member = register("ben");
      String export =
          """
          {"type":"channel","channel":{"team":"a","name":"all","type":"O"}}
          {"type":"user","user":{"username":"yuzu","email":"yuzu@private.example","teams":[{"name":"a","channels":[{"name":"all"}]}]}}
          """;
      assertThat(runImport(admin, "", export).get("state").textValue()).isEqualTo("done");
      assertThat(runImport(admin, "", export).get("state").textValue())
          .as("again")
          .isEqualTo("done");
      assertThat(runImport(admin, "", "{\"type\":\"version\"}").get("state").textValue())
          .isEqualTo("failed");
      String room =
          JSON.readTree(call(member, "GET", "/channels", "").body())
              .findValue("room_id")
              .textValue();
      assertThat(call(member, "POST", "/rooms/" + room + "/join", "").statusCode()).isLessThan(300);

      for (String format : List.of("kodama", "mattermost")) {
        assertThat(download(member, "/rooms/" + room + "/export?format=" + format))
            .contains("yuzu")
            .doesNotContain("private.example");
        JsonNode started =
            JSON.readTree(call(admin, "POST", "/admin/exports?format=" + format, "").body());
        assertThat(download("", started.get("url").textValue().substring("/api/v1".length())))
            .contains("yuzu@private.example");
      }
    }
  }

  private String download(String token, String path) throws Exception {
    byte[] zip = call(token, "GET", path, "").body();
    return TestZips.read(Files.write(folder.resolve("download.zip"), zip)).toString();
  }

  @Test
  void shouldImportShiftJisOnlyWithItsEncoding() throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server server = TestServers.start(folder)) {
      api = server.url() + "/api/v1";
      String admin = register("ann");
      byte[] list = "name,email\r\n髙橋①,taka@a.example".getBytes(Charset.forName("windows-31j"));

      assertThat(runImport(admin, "", list).get("told").textValue()).contains("line 2", "cp932");
      assertThat(call(admin, "POST", "/admin/imports?encoding=x", list).statusCode())
          .isEqualTo(422);
      assertThat(runImport(admin, "?encoding=cp932", list).get("state").textValue())
          .isEqualTo("done");
      assertThat(JSON.readTree(call(admin, "GET", "/admin/users", "").body()).toString())
          .contains("髙橋①");
    }
  }

  private void importWithMapping(String admin) throws Exception {
    String list = "Name,Email\nBen,ben@a.example";
    JsonNode preview = runImport(admin, "?dry_run=true", list);
    String id = preview.get("import_id").textValue();
    assertThat(preview.at("/report/users/0/candidates/0/username").textValue()).isEqualTo("ben");
    assertThat(runImport(admin, "", list).get("state").textValue()).isEqualTo("failed");
    assertThat(call(admin, "POST", "/admin/imports?mapping_from=" + id, list).statusCode())
        .isEqualTo(422);

    String mapping = "{\"users\":[{\"id\":\"people:ben@a.example\",\"account\":\"ben\"}]}";
    call(admin, "PUT", "/admin/imports/" + id + "/mapping", mapping);
    JsonNode done = runImport(admin, "?mapping_from=" + id, list);

    assertThat(done.at("/report/users/0/account/username").textValue()).isEqualTo("ben");
  }

  @Test
  void shouldImportAndExport() throws Exception {
    TestServers.initDataDirectory(folder);
    try (Server server = TestServers.start(folder)) {
      api = server.url() + "/api/v1";
      String admin = register("ann");
      String other = register("ben");

      JsonNode dryRun = runImport(admin, "?dry_run=true&name=talk.txt", LINE_CHAT);
      assertThat(dryRun.at("/report/counted/messages/imported").intValue()).isEqualTo(2);
      JsonNode done = runImport(admin, "?name=talk.txt", LINE_CHAT);
      done.at("/report/users").forEach(user -> ((ObjectNode) user).remove("account"));
      assertThat(done.get("report")).isEqualTo(dryRun.get("report"));
      assertThat(runImport(admin, "", "Dear all").get("told").textValue())
          .isEqualTo(
              "the file is empty or not in a supported format: a Slack, Mattermost or Kodama"
                  + " export, a LINE chat history, or a CSV user list.");
      assertThat(call(other, "POST", "/admin/imports", LINE_CHAT).statusCode()).isEqualTo(403);
      importWithMapping(admin);

      String room =
          JSON.readTree(call(admin, "POST", "/rooms", "{\"room_type\":\"group\"}").body())
              .get("room_id")
              .textValue();
      HttpResponse<byte[]> taken = call(admin, "GET", "/rooms/" + room + "/export", "");
      try (ZipInputStream zip =
          new ZipInputStream(new ByteArrayInputStream(taken.body()), StandardCharsets.UTF_8)) {
        assertThat(zip.getNextEntry().getName()).startsWith("rooms/");
      }
      assertThat(call(other, "GET", "/rooms/" + room + "/export", "").statusCode()).isEqualTo(404);
    }
  }
}
