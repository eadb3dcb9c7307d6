package io.kodama.feature.integrations.incoming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.rest.Endpoint;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests GitHub's deliveries to an incoming webhook. The browser tests post GitHub's examples. */
class GitHubWebhooksIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final String path = "/rooms/" + room;
  private final TestResponse webhook = ann.post(path + "/webhooks", Map.of("name", "GitHub"));
  private final String target = URI.create(webhook.text("url")).getPath();

  private static Map<String, Object> issue(String action, String title) {
    return Map.of(
        "action", action,
        "sender", Map.of("login", "mona"),
        "repository", Map.of("full_name", "acme/shop"),
        "issue", Map.of("number", 8, "title", title));
  }

  private static String opened(String title) {
    return "mona opened issue acme/shop#8: " + title;
  }

  private TestResponse deliver(String id, Object payload) {
    return deliver(api.client, id, payload);
  }

  private TestResponse deliver(ValidatingApiClient client, String id, Object payload) {
    return client.exchange(
        "POST", target, payload, Map.of("X-GitHub-Event", "issues", "X-GitHub-Delivery", id));
  }

  /** Returns the texts of the room once all accepted messages are stored. */
  private List<String> messages() {
    assertThat(deliver("marker", Map.of("text", "marker")).status()).isEqualTo(200);
    List<String> texts =
        await()
            .until(
                () -> ann.get(path + "/messages").fieldValues("messages", "content"),
                all -> all.contains("marker"));
    return texts.subList(0, texts.size() - 1);
  }

  @Test
  void shouldPostEachDeliveryOnce() {
    for (String id : List.of("a", "a", "b", "a")) {
      assertThat(deliver(id, issue("opened", "Bug")).body()).isEqualTo("ok");
    }

    assertThat(messages()).containsExactly(opened("Bug"), opened("Bug"));
  }

  @Test
  void shouldNotRestoreDeletedMessageOnRedelivery() {
    deliver("a", issue("opened", "Spam"));
    await().until(() -> ann.get(path + "/messages").json().get("messages").size() == 1);
    assertThat(ann.delete(path + "/messages/1").status()).isBetween(200, 204);

    assertThat(deliver("a", issue("opened", "Spam")).status()).isEqualTo(200);

    assertThat(messages()).doesNotContain(opened("Spam"));
  }

  @Test
  void shouldPostEveryEventWithoutDeliveryId() {
    for (int i = 0; i < 2; i++) {
      api.client.exchange(
          "POST", target, issue("opened", "Bug"), Map.of("X-GitHub-Event", "issues"));
    }

    assertThat(messages()).hasSize(2);
  }

  @Test
  void shouldMentionNoOne() {
    String name = ann.get("/users/me").text("username");

    deliver("a", issue("opened", "@all @here <!channel> <@%s> @%s".formatted(name, name)));

    assertThat(messages()).hasSize(1);
    assertThat(ann.get(path + "/messages").body()).doesNotContain("mentions\"");
  }

  @Test
  void shouldTreatSlackPayloadWithGitHubHeadersAsBefore() {
    deliver("a", Map.of("text", "*one* <!channel>", "action", "opened"));
    deliver("a", Map.of("attachments", List.of(Map.of("text", "two"))));
    Map<String, Object> section =
        Map.of("type", "section", "text", Map.of("type", "mrkdwn", "text", "three"));
    deliver("a", Map.of("blocks", List.of(section)));

    assertThat(deliver("a", Map.of("text", " ")).status()).isEqualTo(422);
    assertThat(api.client.exchange("POST", target, issue("opened", "Bug"), Map.of()).status())
        .isEqualTo(422);
    assertThat(messages()).containsExactly("**one** @all", "two", "three");
  }

  @Test
  void shouldCreateNoAccountUnlessItPosts() {
    assertThat(deliver("a", issue("labeled", "Bug")).status()).isEqualTo(200);
    assertThat(deliver("b", Map.of("action", "opened")).status()).isEqualTo(422);
    assertThat(deliver("c", "[]").status()).isEqualTo(422);
    assertThat(deliver("d", issue("opened", "x".repeat(Endpoint.DEFAULT_MAX_BODY_BYTES))).status())
        .isEqualTo(413);
    ann.patch(path, Map.of("archived", true));
    assertThat(deliver("e", issue("opened", "Bug")).status()).isEqualTo(403);

    assertThat(ann.get(path + "/members").json().get("members")).hasSize(1);
    ann.delete(path + "/webhooks/" + webhook.text("webhook_id"));
    assertThat(deliver("f", issue("labeled", "Bug")).status()).isEqualTo(404);
  }

  @Test
  void shouldPostRedeliveryAfterBlockedWordIsRemoved() {
    api.admin().patch("/admin/settings", Map.of("blocked_words", List.of("zorblax")));
    try {
      assertThat(deliver("a", issue("opened", "*zorblax*")).status()).isEqualTo(422);
      assertThat(ann.get(path + "/members").json().get("members")).hasSize(1);
    } finally {
      api.admin().patch("/admin/settings", Map.of("blocked_words", List.of()));
    }

    assertThat(deliver("a", issue("opened", "*zorblax*")).status()).isEqualTo(200);
    assertThat(messages()).containsExactly(opened("`*zorblax*`"));
  }

  @Test
  void shouldRateLimitOnlyEventsThatPost() {
    Rate unlimited = Rate.perSecond(1_000, 1_000);
    ValidatingApiClient limited =
        api.serve(
            ApiFixture.settings(unlimited, unlimited, new Rate(1, Duration.ofHours(1), 1), 16),
            log -> log,
            ApiFixture.TIMEOUT);

    assertThat(deliver(limited, "a", issue("labeled", "Bug")).status()).isEqualTo(200);
    assertThat(deliver(limited, "b", issue("opened", "Bug")).status()).isEqualTo(200);
    assertThat(deliver(limited, "c", issue("opened", "Bug")).status()).isEqualTo(429);
    assertThat(deliver(limited, "d", issue("labeled", "Bug")).status()).isEqualTo(200);
  }
}
