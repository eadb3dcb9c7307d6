package io.kodama.feature.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.FileId;
import io.kodama.platform.image.PngEncoder;
import io.kodama.platform.runtime.Json;
import java.awt.image.BufferedImage;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** A bot that calls the Web API as the Node SDK does. Arguments are pairs of name and value. */
public record SlackBot(ApiUser user) {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static SlackBot create(ApiFixture fixture, String... rights) {
    return new SlackBot(fixture.createBot(rights));
  }

  /** Returns the bot's Slack user ID. */
  public String id() {
    return SlackIds.user(user.userId());
  }

  /** Calls a method that must succeed. */
  public JsonNode ok(String method, Object... arguments) {
    return expect(true, call(method, arguments));
  }

  /** Calls a method that must fail, and returns the error code. */
  public String error(String method, Object... arguments) {
    return expect(false, call(method, arguments)).required("error").asText();
  }

  /** Uploads a file without a channel. */
  public FileId upload(String name, byte[] content) {
    JsonNode upload = ok("files.getUploadURLExternal", "filename", name, "length", content.length);
    HTTP.sendAsync(
            HttpRequest.newBuilder(URI.create(upload.get("upload_url").asText()))
                .POST(BodyPublishers.ofByteArray(content))
                .build(),
            BodyHandlers.discarding())
        .join();
    return SlackIds.parseFile(upload.get("file_id").asText()).orElseThrow();
  }

  public FileId uploadImage(String name) {
    return upload(name, png());
  }

  /** Returns an image that is wide enough to get a thumbnail. */
  public static byte[] png() {
    return PngEncoder.encode(new BufferedImage(900, 30, BufferedImage.TYPE_INT_RGB));
  }

  public static Map<String, Object> imageBlock(FileId file) {
    return Map.of(
        "type", "image", "alt_text", "Chart", "slack_file", Map.of("id", SlackIds.file(file)));
  }

  /** Follows the cursors of a method, and returns the items in a field of all pages. */
  public List<JsonNode> listAll(String method, String field, Object... arguments) {
    List<JsonNode> items = new ArrayList<>();
    String cursor = "";
    do {
      JsonNode page = ok(method + "?cursor=" + cursor, arguments);
      page.required(field).forEach(items::add);
      cursor = page.requiredAt("/response_metadata/next_cursor").asText();
    } while (!cursor.isEmpty());
    return items;
  }

  private static JsonNode expect(boolean ok, TestResponse response) {
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    assertThat(response.json().required("ok").asBoolean()).as(response.body()).isEqualTo(ok);
    return response.json();
  }

  /** Posts a form. Values other than strings are encoded as JSON. */
  public TestResponse call(String method, Object... arguments) {
    StringJoiner form = new StringJoiner("&");
    for (int i = 0; i < arguments.length; i += 2) {
      String value =
          arguments[i + 1] instanceof String text
              ? text
              : Json.JSON.valueToTree(arguments[i + 1]).toString();
      form.add(arguments[i] + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }
    return send(
        "POST",
        method,
        form.toString(),
        Map.of(
            "Authorization",
            "Bearer xoxb-" + user.token(),
            "Content-Type",
            "application/x-www-form-urlencoded"));
  }

  /** Sends a request to a path below the base URL, with only the given headers. */
  public TestResponse send(
      String httpMethod, String path, String body, Map<String, String> headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(user.client().base() + "/slack/api/" + path))
            .timeout(ApiFixture.TIMEOUT)
            .method(httpMethod, BodyPublishers.ofString(body));
    headers.forEach(request::header);
    HttpResponse<String> response = HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
    return new TestResponse(response.statusCode(), response.headers(), response.body());
  }
}
