package io.kodama.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.releases.PlainApiClient;
import io.kodama.releases.PlainApiClient.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A user whose requests must succeed. JSON bodies use single quotes and {@code %s} placeholders.
 */
public record ScenarioUser(PlainApiClient api, String id, String token) {

  public static final String PASSWORD = "correct horse battery";

  public static ScenarioUser register(PlainApiClient api, String name) {
    Response session =
        api.call(
            "POST",
            "/auth/register",
            null,
            Map.of(
                "username", name, "display_name", name, "password", PASSWORD, "device_id", name));
    return new ScenarioUser(
        api, session.requireSuccess().at("/user/user_id").asText(), session.text("access_token"));
  }

  /** Sends a request such as {@code PUT /blocks/7}. */
  public Response call(String request) {
    return send(request, null, Map.of());
  }

  @SuppressWarnings("AnnotateFormatMethod")
  public Response call(String request, String json, Object... values) {
    return send(request, json.formatted(values).replace('\'', '"').getBytes(UTF_8), Map.of());
  }

  public Response upload(String request, byte[] content) {
    return send(request, content, Map.of("Content-Type", "application/octet-stream"));
  }

  Response send(String request, byte @Nullable [] body, Map<String, String> headers) {
    String[] parts = request.split(" ", 2);
    Response response = api.send(parts[0], parts[1], token, body, headers);
    assertThat(response.status()).as("%s: %s", request, response.body()).isBetween(200, 299);
    return response;
  }

  public String createRoom(ScenarioUser member) {
    return call(
            "POST /rooms",
            "{'room_type':'channel','name':'%s','member_ids':['%s']}",
            UUID.randomUUID(),
            member.id)
        .text("room_id");
  }

  /** Sends a message with these fields, and returns its path. */
  @SuppressWarnings("AnnotateFormatMethod")
  public String post(String room, String fields, Object... values) {
    String path = "/rooms/" + room;
    call(
        "POST " + path + "/messages",
        "{'client_id':'%s',%s}",
        UUID.randomUUID(),
        fields.formatted(values));
    return path + "/messages/" + call("GET " + path).body().get("last_seq");
  }

  /**
   * Uploads a file whose name and content are a word, with a resumable upload that may stay
   * unfinished. Returns the upload's path.
   */
  String startUpload(String room, String word, int missingBytes) {
    byte[] content = word.getBytes(UTF_8);
    Map<String, String> headers =
        Map.of(
            "Tus-Resumable",
            "1.0.0",
            "Upload-Length",
            Integer.toString(content.length + missingBytes),
            "Upload-Metadata",
            "filename " + Base64.getEncoder().encodeToString(content),
            "Content-Type",
            "application/offset+octet-stream");
    return PlainApiClient.path(
        send("POST /rooms/" + room + "/uploads", content, headers)
            .headers()
            .firstValue("Location")
            .orElseThrow());
  }

  String uploadFile(String room, String word) {
    return call("GET " + startUpload(room, word, 0)).body().findPath("file_id").asText();
  }

  /** Downloads a ZIP archive, and returns the text of its files by name. */
  Map<String, String> download(String path) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (ZipInputStream zip =
        new ZipInputStream(new ByteArrayInputStream(call("GET " + path).bytes()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    }
    return files;
  }
}
