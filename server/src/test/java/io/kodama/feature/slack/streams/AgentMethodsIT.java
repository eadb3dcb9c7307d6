package io.kodama.feature.slack.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentMethodsIT {
  private static final String STATUS = "agents.sessions.setStatus";
  private static final String RENAME = "agents.sessions.rename";
  private static final String SUGGEST = "assistant.threads.setSuggestedPrompts";

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final SlackBot bot = SlackBot.create(api, "read", "write");
  private final RoomId room = api.createDirectRoom(ann, bot.user());
  private final String channel = SlackIds.channel(room, RoomType.DIRECT);
  private final String ts =
      bot.ok("chat.postMessage", "channel", channel, "text", "Hi").get("ts").asText();

  /** Returns the error code, or "" on success. */
  private String call(String method, Object... arguments) {
    return bot.call(method + "?channel_id=" + channel + "&thread_ts=" + ts, arguments)
        .json()
        .path("error")
        .asText();
  }

  private JsonNode read(String query) {
    return ann.get("/rooms/" + room + "/agent-threads" + query).json();
  }

  private String thread() {
    JsonNode thread = read("").at("/threads/0");
    return thread.path("title").asText() + " " + thread.path("status").asText();
  }

  private static List<Map<String, String>> prompts(String message) {
    return List.of(Map.of("title", "Try", "message", message));
  }

  @Test
  void shouldKeepTitleAndStatusUntilTheFirstMessageIsDeleted() {
    call(STATUS, "status", "processing", "title", "First");
    call(STATUS, "status", "suspended", "title", "Ignored");
    assertThat(thread()).isEqualTo("First suspended");
    call(RENAME, "title", "Two\nlines");
    assertThat(thread()).isEqualTo("Two lines suspended");
    call("assistant.threads.setTitle", "title", "🌲".repeat(300));
    assertThat(thread()).isEqualTo("🌲".repeat(200) + " suspended");
    assertThat(api.createUser().get("/rooms/" + room + "/agent-threads").status()).isEqualTo(404);

    bot.ok("chat.delete", "channel", channel, "ts", ts);

    assertThat(call(RENAME, "title", "Late")).isEqualTo("thread_not_found");
    assertThat(read("").get("threads")).isEmpty();
  }

  @Test
  void shouldEndProcessingWithTheStream() {
    for (String status : List.of("", "closed")) {
      call(STATUS, "status", "processing");
      String answer =
          bot.ok("chat.startStream", "channel", channel, "thread_ts", ts).get("ts").asText();
      bot.ok("chat.stopStream", "channel", channel, "ts", answer, "session_status", status);
      assertThat(thread()).endsWith(status.isEmpty() ? "active" : status);
    }
  }

  @Test
  void shouldEndProcessingAfterAnHour() {
    call(STATUS, "status", "processing");
    var later =
        new AgentThreadStore(api.database, () -> ApiFixture.now().plus(Duration.ofHours(2)));

    assertThat(thread()).endsWith("processing");
    assertThat(later.list(room, 1).getFirst().status()).isEqualTo("active");
  }

  @Test
  void shouldKeepThePromptsOfTheManifestTheRoomAndAThreadApart() {
    String first = "/prompts/items/0/message";
    Object agent = Map.of("suggested_prompts", prompts("declared"));
    api.admin()
        .patch(
            "/admin/bots/" + bot.user().id(),
            Map.of("protocol", "slack", "features", Map.of("agent", agent)));
    assertThat(read("").at(first).asText()).isEqualTo("declared");
    assertThat(read("?thread_seq=1").has("prompts")).isFalse();

    bot.ok(SUGGEST, "channel_id", channel, "prompts", prompts("room"));
    call(SUGGEST, "prompts", prompts("thread"));
    assertThat(read("").at(first).asText()).isEqualTo("room");
    assertThat(read("?thread_seq=1").at(first).asText()).isEqualTo("thread");
    assertThat(read("?thread_seq=1").at("/prompts/after_seq").asLong()).isEqualTo(1);

    bot.ok(SUGGEST, "channel_id", channel, "prompts", List.of());
    assertThat(read("").has("prompts")).isFalse();
  }

  @Test
  void shouldRejectInvalidArguments() {
    String group = SlackIds.channel(api.createGroup(ann, bot.user()), RoomType.GROUP);

    assertThat(
            List.of(
                call(STATUS, "status", "asleep"),
                call(SUGGEST, "prompts", "[1]"),
                call(SUGGEST, "prompts", prompts("a\0")),
                call(SUGGEST, "prompts", prompts("a".repeat(40_000))),
                bot.error(RENAME, "channel_id", channel, "title", "No thread"),
                bot.error(SUGGEST, "channel_id", group, "prompts", prompts("@all"))))
        .containsOnly("invalid_arguments");
    assertThat(read("").get("threads")).isEmpty();
  }
}
