package io.kodama.feature.slack.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.feature.slack.SlackBot;
import io.kodama.platform.config.TeamOverrides;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileMethodsIT extends ChatFixture {
  private static final String START = "files.getUploadURLExternal";
  private static final String COMPLETE = "files.completeUploadExternal";

  @AutoClose
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private record Upload(String id, String url) {
    List<Map<String, String>> asFiles() {
      return List.of(Map.of("id", id));
    }
  }

  private static Upload start(SlackBot sender, String name, int length) {
    JsonNode response = sender.ok(START, "filename", name, "length", length);
    return new Upload(
        response.required("file_id").asText(), response.required("upload_url").asText());
  }

  private static HttpRequest.Builder posting(String url, String body) {
    return HttpRequest.newBuilder(URI.create(url)).POST(BodyPublishers.ofString(body));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.timeout(ApiFixture.TIMEOUT).build(), BodyHandlers.ofString())
        .join();
  }

  private HttpResponse<String> download(JsonNode file, String token) {
    return send(
        HttpRequest.newBuilder(URI.create(file.required("url_private").asText()))
            .header("Authorization", "Bearer xoxb-" + token));
  }

  @Test
  void shouldApplyTheUploadPolicy(@TempDir Path folder) {
    Upload stored = start(bot, "a.txt", 3);
    send(posting(stored.url(), "one"));
    JsonNode file = bot.ok(COMPLETE, "files", stored.asFiles()).at("/files/0");
    try {
      api.configure("uploads.allowed-types", "txt");
      assertThat(bot.error(START, "filename", "a.exe", "length", 3)).isEqualTo("invalid_arguments");
      Upload disguised = start(bot, "a.txt", 8);
      assertThat(send(posting(disguised.url(), "%PDF-1.7")).body()).contains("type is not allowed");
      assertThat(bot.error(COMPLETE, "files", disguised.asFiles())).isEqualTo("file_not_found");

      api.configure("uploads.clamd", folder + "/stopped");
      assertThat(send(posting(start(bot, "b.txt", 3).url(), "two")).statusCode()).isEqualTo(503);
      assertThat(download(file, bot.user().token()).statusCode()).isEqualTo(503);
    } finally {
      api.resetConfig();
    }
  }

  @Test
  void shouldShareRawAndMultipartUploadsInOneMessage() {
    Upload raw = start(bot, "報告 a+b.txt", 3);
    Upload form = start(bot, "b.txt", 3);
    send(posting(raw.url(), "one"));
    send(
        posting(
                form.url(),
                """
                --x\r
                Content-Disposition: form-data; name="body"; filename="Untitled"\r
                \r
                two\r
                --x--\r
                """)
            .header("Content-Type", "multipart/form-data; boundary=x"));
    Object[] arguments = {
      "channel_id",
      channel,
      "initial_comment",
      "Logs",
      "files",
      List.of(Map.of("id", raw.id(), "title", "Report"), Map.of("id", form.id()))
    };

    JsonNode files = bot.ok(COMPLETE, arguments).required("files");

    assertThat(bot.ok(COMPLETE, arguments).required("files")).isEqualTo(files);
    assertThat(texts(ok("conversations.history"))).containsExactly("Logs");
    assertThat(newest().required("files")).isEqualTo(files);
    assertThat(files.findValuesAsText("title")).containsExactly("Report", "b.txt");
    assertThat(shown(1).findValuesAsText("name")).containsExactly("報告 a+b.txt", "b.txt");
    assertThat(files)
        .map(file -> download(file, bot.user().token()).body())
        .containsExactly("one", "two");
    assertThat(
            bot.ok("files.info", "file", raw.id()).at("/file/shares/private/" + channel + "/0/ts"))
        .isEqualTo(newest().required("ts"));
    assertThat(download(files.get(0), "wrong").statusCode()).isEqualTo(401);
    assertThat(download(files.get(0), api.createBot("read").token()).statusCode()).isEqualTo(404);
  }

  @Test
  void shouldKeepFilePrivateUntilMessageLinksToIt() {
    Upload upload = start(bot, "a.txt", 3);
    send(posting(upload.url(), "one"));
    JsonNode file = bot.ok(COMPLETE, "files", upload.asFiles()).requiredAt("/files/0");

    assertThat(SlackBot.create(api, "read", "write").error(COMPLETE, "files", upload.asFiles()))
        .isEqualTo("file_not_found");

    post("text", "<" + file.required("permalink").asText() + "|Report>");

    assertThat(shown(1).at("/files/0/name").asText()).isEqualTo("a.txt");
  }

  @Test
  void shouldAcceptOnlyFirstUploadToUnalteredUrl() {
    Upload upload = start(bot, "a.txt", 3);
    assertThat(send(posting(upload.url().replace("a.txt", "b.txt"), "bad")).statusCode())
        .isEqualTo(403);
    assertThat(bot.error(COMPLETE, "files", upload.asFiles())).isEqualTo("file_not_found");
    send(posting(upload.url(), "one"));
    JsonNode file =
        bot.ok(COMPLETE, "files", upload.asFiles(), "channel_id", channel).requiredAt("/files/0");

    assertThat(send(posting(upload.url(), "two")).statusCode()).isEqualTo(200);
    assertThat(ann.delete("/rooms/" + room + "/members/" + bot.user().id()).status())
        .isEqualTo(204);
    assertThat(send(posting(upload.url(), "six")).statusCode()).isEqualTo(200);

    assertThat(download(file, ann.token()).body()).isEqualTo("one");
  }

  @Test
  void shouldEnforceSizeLimitAndQuota() {
    var quota =
        new TeamOverrides(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(5L),
            Optional.empty());
    SlackBot limited = new SlackBot(bot.user().withClient(api.serve(quota)));
    Upload first = start(limited, "a", 3);
    Upload second = start(limited, "b", 3);
    send(posting(first.url(), "one"));

    assertThat(send(posting(second.url(), "two")).body()).contains("storage_limit_reached");
    assertThat(limited.error(COMPLETE, "files", second.asFiles())).isEqualTo("file_not_found");
    assertThat(limited.error(START, "filename", "c", "length", 3))
        .isEqualTo("storage_limit_reached");
    assertThat(bot.error(START, "filename", "c", "length", 1L << 50))
        .isEqualTo("file_upload_size_restricted");
  }
}
