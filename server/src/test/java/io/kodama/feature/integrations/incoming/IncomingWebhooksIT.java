package io.kodama.feature.integrations.incoming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Slack-compatible incoming webhooks. */
public class IncomingWebhooksIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String path = "/rooms/" + room;
  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir private Path folder;

  private TestResponse createWebhook(String name) {
    TestResponse created = ann.post(path + "/webhooks", Map.of("name", name));
    assertThat(created.status()).as(created.body()).isEqualTo(201);
    return created;
  }

  private HttpResponse<String> post(String url, String body) {
    try {
      return http.send(
          HttpRequest.newBuilder(URI.create(url)).POST(BodyPublishers.ofString(body)).build(),
          BodyHandlers.ofString());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the room's messages, each prefixed with the sender's display name. */
  private List<String> messages() {
    List<String> messages = new ArrayList<>();
    for (JsonNode message : ann.get(path + "/messages").json().get("messages")) {
      String writer = message.get("user_id").textValue();
      String name = ann.get("/users/" + writer).text("display_name");
      messages.add(name + ": " + message.get("content").textValue());
    }
    return messages;
  }

  @Test
  void shouldAcceptSlackPayloads() {
    String url = createWebhook("Builds").text("url");

    HttpResponse<String> response =
        post(url, "{\"channel\":\"#x\",\"text\":\"*done* <https://ci.example/1|1>\"}");
    assertThat(response.statusCode() + response.body()).isEqualTo("200ok");
    String form = "{\"text\":\"by a form\",\"username\":\"Form\",\"icon_emoji\":\":memo:\"}";
    assertThat(post(url, "payload=" + URLEncoder.encode(form, StandardCharsets.UTF_8)).statusCode())
        .isEqualTo(200);
    assertThat(post(url, "{\"text\":\"" + "長".repeat(5_000) + "\"}").statusCode()).isEqualTo(200);

    await().until(() -> messages().size() == 4);
    assertThat(messages())
        .containsExactly(
            "Builds: **done** [1](https://ci.example/1)",
            "📝 Form: by a form",
            "Builds: " + "長".repeat(4_000),
            "Builds: " + "長".repeat(1_000));
  }

  @Test
  void shouldAcceptRawLineBreaksAndIgnoreMentionsInCode() {
    String text = "`List<Seed> @all`\n\thttps://x.test/@all";

    assertThat(post(createWebhook("CI").text("url"), "{\"text\":\"" + text + "\"}").statusCode())
        .isEqualTo(200);

    await().until(() -> messages().size() == 1);
    assertThat(messages()).containsExactly("CI: " + text);
    assertThat(ann.get(path + "/messages").json().at("/messages/0").has("mentions")).isFalse();
  }

  @Test
  void shouldMarkWebhookAccountsAsBots() {
    String name = "Tanuki " + room;
    post(createWebhook(name).text("url"), "{\"text\":\"hi\"}");

    JsonNode bot = ann.get("/users?query=" + name.replace(" ", "%20")).json().at("/users/0");
    assertThat(bot.get("bot").booleanValue()).isTrue();
    String id = bot.get("user_id").textValue();
    assertThat(ann.get("/users/" + id).json().get("bot").booleanValue()).isTrue();
    assertThat(ann.get(path + "/members").json().at("/members/1/bot").booleanValue()).isTrue();
    assertThat(ann.get("/users/me").json().has("bot")).isFalse();

    assertThat(ann.get("/users?limit=100").json().get("users"))
        .noneMatch(user -> user.has("bot"))
        .isNotEmpty();
    ApiUser root = api.admin();
    assertThat(root.get("/admin/users?limit=200").json().get("users"))
        .noneMatch(user -> user.has("bot"))
        .isNotEmpty();
    assertThat(
            root.get("/admin/users?query=" + name.replace(" ", "%20"))
                .json()
                .at("/users/0/bot")
                .booleanValue())
        .isTrue();
  }

  /** An ingest log that reports busy for the second draft only. */
  private record BusyOnceIngestLog(IngestLog log, AtomicInteger drafts) implements IngestLog {

    @Override
    public CompletionStage<Receipt> append(Draft draft) {
      return drafts.incrementAndGet() == 2
          ? CompletableFuture.completedStage(new Receipt.Busy(Duration.ofSeconds(1)))
          : log.append(draft);
    }

    @Override
    public int partitions() {
      return log.partitions();
    }

    @Override
    public boolean isReady() {
      return log.isReady();
    }

    @Override
    public void close() {
      log.close();
    }
  }

  @Test
  void shouldNotDuplicatePartsWhenPartlyAcceptedPayloadIsRetried() {
    Rate unlimited = Rate.perSecond(1_000, 1_000);
    ValidatingApiClient busyServer =
        api.serve(
            ApiFixture.settings(unlimited, unlimited, unlimited, 16),
            log -> new BusyOnceIngestLog(log, new AtomicInteger()),
            ApiFixture.TIMEOUT);
    String url = busyServer.base() + URI.create(createWebhook("Builds").text("url")).getPath();
    String payload = "{\"text\":\"" + "長".repeat(9_000) + "\"}";

    assertThat(post(url, payload).statusCode()).isEqualTo(503);
    await().until(() -> messages().size() == 1);
    assertThat(post(url, payload).statusCode()).isEqualTo(200);

    await().until(() -> messages().size() == 3);
    assertThat(String.join("", messages()).replace("Builds: ", "")).isEqualTo("長".repeat(9_000));
    assertThat(post(url, "{\"text\":\"done\"}").statusCode()).isEqualTo(200);
    assertThat(post(url, "{\"text\":\"done\"}").statusCode()).isEqualTo(200);
    await().until(() -> messages().size() == 5);
  }

  @Test
  void shouldRejectEmptyOrMalformedPayload() {
    String url = createWebhook("Builds").text("url");

    for (String body : List.of("{}", "{\"text\":\" \"}", "nothing", "[]", "payload=%7B", "")) {
      assertThat(post(url, body).statusCode()).as(body).isEqualTo(422);
    }
    assertThat(post(url + "x", "{\"text\":\"hi\"}").statusCode()).isEqualTo(404);
  }

  @Test
  void shouldNameAFieldOfTheWrongTypeInAnAttachment() {
    String url = createWebhook("Builds").text("url");

    Map.of(
            "title: {a: 1}", "attachments[0].title",
            "text: ['a']", "attachments[0].text",
            "fields: 'a'", "attachments[0].fields",
            "fields: [{value: [1]}]", "attachments[0].fields[0].value",
            "actions: [1]", "attachments[0].actions",
            "blocks: 'a'", "/attachments/0/blocks",
            "footer: '\\ud800'", "attachments must not")
        .forEach(
            (field, name) -> {
              HttpResponse<String> reply = post(url, "{text: 'a', attachments: [{" + field + "}]}");
              assertThat(reply.statusCode()).as(field).isEqualTo(422);
              assertThat(reply.body()).contains(name);
            });
    assertThat(messages()).isEmpty();

    post(url, "{text: null, blocks: [], attachments: [{fields: [{title: 'Load', value: 7}]}]}");
    assertThat(messages()).singleElement().asString().contains("Load", "7");
  }

  @Test
  void shouldRevokeWebhookPermanently() {
    TestResponse created = createWebhook("Builds");
    post(created.text("url"), "{\"text\":\"one\"}");
    assertThat(ann.get(path + "/members").json().get("members")).hasSize(2);
    JsonNode listed = ann.get(path + "/webhooks").json().at("/webhooks/0");
    assertThat(listed.get("name").textValue()).isEqualTo("Builds");
    assertThat(listed.has("url")).isFalse();
    assertThat(listed.has("used_at")).isTrue();

    String one = path + "/webhooks/" + created.text("webhook_id");
    assertThat(ann.delete(one).status()).isEqualTo(204);
    assertThat(ann.delete(one).status()).isEqualTo(404);

    assertThat(post(created.text("url"), "{\"text\":\"two\"}").statusCode()).isEqualTo(404);
    assertThat(ann.get(path + "/members").json().get("members")).hasSize(1);
  }

  @Test
  void shouldRequireRoomAdminToManageWebhooks() {
    ApiUser ben = api.createUser();
    assertThat(ann.get(path + "/webhooks").status()).isEqualTo(200);
    assertThat(ben.get(path + "/webhooks").status()).isEqualTo(404);
    ann.put(path + "/members/" + ben.userId(), Map.of("role", "member"));

    assertThat(ben.get(path + "/webhooks").status()).isEqualTo(403);
    assertThat(ben.post(path + "/webhooks", Map.of("name", "x")).status()).isEqualTo(403);
  }

  @Test
  @Requires(Program.ALERTMANAGER)
  void shouldReceiveAlertFromAlertmanager() throws Exception {
    String url = createWebhook("Alarms").text("url");
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path settings =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: {receiver: chat, group_wait: 10ms}
            receivers:
              - name: chat
                slack_configs: [{api_url: '%s', channel: '#alarms', send_resolved: true}]
            """
                .formatted(url));
    Process manager =
        new ProcessBuilder(
                "prometheus-alertmanager",
                "--config.file=" + settings,
                "--storage.path=" + folder.resolve("alerts"),
                "--cluster.listen-address=",
                "--web.listen-address=127.0.0.1:" + port)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    try {
      String alerts = "http://127.0.0.1:%d/api/v2/alerts".formatted(port);
      String alert = "[{\"labels\": {\"alertname\": \"DiskFull\", \"instance\": \"db1\"}}]";
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(alerts))
              .header("Content-Type", "application/json")
              .POST(BodyPublishers.ofString(alert))
              .build();
      await()
          .ignoreExceptions()
          .until(() -> http.send(request, BodyHandlers.discarding()).statusCode() == 200);

      await().until(() -> !messages().isEmpty());
      assertThat(messages().getFirst())
          .startsWith("Alertmanager: [\\[FIRING:1\\]")
          .contains("DiskFull db1");
    } finally {
      manager.destroy();
      manager.waitFor();
    }
  }
}
