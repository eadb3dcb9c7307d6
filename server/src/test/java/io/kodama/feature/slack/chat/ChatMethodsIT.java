package io.kodama.feature.slack.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.rest.ApiSettings;
import io.kodama.feature.slack.SlackBot;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.Draft;
import io.kodama.model.RoomType;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.config.Rate;
import io.kodama.platform.http.ClientAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChatMethodsIT extends ChatFixture {
  private static final String BLOCKS =
      """
    [{"type":"section","block_id":"ask","text":{"type":"mrkdwn","text":"*Deploy?*"},\
    "accessory":{"type":"button","action_id":"go","text":{"type":"plain_text","text":"Go"}}}]""";

  @Test
  void shouldConvertMentionsEscapesAndEmojiBothWays() {
    String text = "*hi* to<@%s> &lt;3 :tada: <!channel>".formatted(SlackIds.user(ann.userId()));
    JsonNode posted = ok("chat.postMessage", "text", text).required("message");

    assertThat(posted.required("text").asText()).isEqualTo(text);
    assertThat(newest()).isEqualTo(posted);
    assertThat(shown(1).required("content").asText())
        .isEqualTo("**hi** to @%s <3 🎉 @all", ann.username());
    assertThat(shown(1).required("mentions")).hasSize(2);

    ann.post(
        "/rooms/" + room + "/messages",
        ApiFixture.newMessage("🎉 **@" + bot.user().username() + "** <b> @here"));

    assertThat(newest().required("text").asText())
        .isEqualTo(":tada: *<@%s>* &lt;b&gt; <!here>", bot.id());
    assertThat(newest().has("bot_id")).isFalse();
  }

  @Test
  void shouldSupportMarkdownAndUnformattedText() {
    post("markdown_text", "*a* <@" + bot.id() + ">");
    post("text", "*a* b_c", "mrkdwn", 0);
    post("text", "plain");

    assertThat(shown(1).required("content").asText()).isEqualTo("*a* @" + bot.user().username());
    assertThat(shown(2).required("content").asText()).isEqualTo("\\*a\\* b_c");
    assertThat(api.messages.readRange(room, 3, 3, 1).getFirst().isPlain()).isTrue();
  }

  @Test
  void shouldNameTheEditorOfANoteAndNotOverwriteIt() {
    String note = "/rooms/" + room + "/messages/1";
    bot.user()
        .post(
            "/rooms/" + room + "/messages",
            Map.of("client_id", UUID.randomUUID().toString(), "content", "Agenda", "note", true));
    ann.patch(note, Map.of("content", "Minutes", "rev", 0));

    assertThat(newest().at("/edited/user").asText()).isEqualTo(SlackIds.user(ann.userId()));
    assertThat(error("chat.update", "ts", newest().required("ts").asText(), "text", "Done"))
        .isEqualTo("cant_update_message");
  }

  @Test
  void shouldNotRevealNameOfPrivateRoom() {
    String hidden = SlackIds.channel(api.createGroup(ann, api.createUser()), RoomType.GROUP);
    post("text", "<#" + hidden + ">");

    assertThat(shown(1).required("content").asText()).isEqualTo("#" + hidden);
    assertThat(bot.error("conversations.history", "channel", hidden))
        .isEqualTo("channel_not_found");
  }

  @Test
  void shouldKeepBlocksAndAttachmentsUntilReplacedOrDeleted() {
    String ts =
        post("text", "fallback", "blocks", BLOCKS, "attachments", List.of(Map.of("text", "log")));

    assertThat(newest().required("blocks")).hasToString(BLOCKS);
    assertThat(shown(1).at("/buttons/0/id").asText()).isEqualTo("go");
    assertThat(shown(1).toString()).doesNotContain("fallback");

    ok("chat.update", "ts", ts, "text", "Done");

    assertThat(shown(1).required("content").asText()).isEqualTo("Done\n\nlog");
    assertThat(shown(1).path("buttons")).isEmpty();
    assertThat(newest().fieldNames())
        .toIterable()
        .contains("edited", "attachments")
        .doesNotContain("blocks");

    ok("chat.delete", "ts", ts);

    assertThat(api.messages.readRange(room, 1, 1, 1).getFirst().extras().source()).isNull();
    assertThat(error("chat.delete", "ts", ts)).isEqualTo("message_not_found");
  }

  @Test
  void shouldKeepLongTextInOneMessage() {
    String ts = post("text", "x".repeat(32_768));
    ok("chat.update", "ts", ts, "text", "語".repeat(10_000));

    assertThat(error("chat.postMessage", "text", "x".repeat(32_769))).isEqualTo("msg_too_long");
    assertThat(texts(ok("conversations.history"))).containsExactly("語".repeat(10_000));
  }

  @Test
  void shouldRejectInvalidCalls() {
    ApiFixture.sendMessages(ann, room, 1);
    String ts = newest().required("ts").asText();

    assertThat(error("chat.postMessage", "text", " ")).isEqualTo("no_text");
    assertThat(error("chat.postMessage", "blocks", "[1]")).isEqualTo("invalid_blocks");
    assertThat(error("chat.postMessage", "text", "a", "thread_ts", "1.000001"))
        .isEqualTo("thread_not_found");
    assertThat(error("chat.update", "ts", ts, "text", "a")).isEqualTo("cant_update_message");
    assertThat(error("chat.delete", "ts", ts)).isEqualTo("cant_delete_message");
    assertThat(SlackBot.create(api, "read").error("chat.postMessage", inRoom("text", "a")))
        .isEqualTo("missing_scope");
    ann.patch("/rooms/" + room, Map.of("archived", true));
    assertThat(error("chat.postMessage", "text", "a")).isEqualTo("is_archived");
  }

  @Test
  void shouldAddAndRemoveReactionsAndPins() {
    String ts = post("text", "a");
    ok("reactions.add", "timestamp", ts, "name", "thumbsup");
    ok("pins.add", "timestamp", ts);

    assertThat(shown(1).at("/reactions/0/reaction").asText()).isEqualTo("👍");
    assertThat(ok("reactions.get", "timestamp", ts).at("/message/reactions/0/users/0").asText())
        .isEqualTo(bot.id());
    assertThat(ok("pins.list").at("/items/0/message/reactions/0/name").asText()).isEqualTo("+1");
    assertThat(error("reactions.add", "timestamp", ts, "name", "+1")).isEqualTo("already_reacted");
    assertThat(error("reactions.add", "timestamp", ts, "name", "no_such"))
        .isEqualTo("invalid_name");
    assertThat(error("pins.add", "timestamp", ts)).isEqualTo("already_pinned");

    ok("reactions.remove", "timestamp", ts, "name", "+1");
    ok("pins.remove", "timestamp", ts);

    assertThat(error("reactions.remove", "timestamp", ts, "name", "+1")).isEqualTo("no_reaction");
    assertThat(error("pins.remove", "timestamp", ts)).isEqualTo("no_pin");
  }

  @Test
  void shouldPinInPublicChannelOnlyWithRoomsRight() {
    SlackBot manager = SlackBot.create(api, "read", "write", "rooms");
    String channel =
        manager.ok("conversations.create", "name", "pins-" + room).at("/channel/id").asText();
    manager.ok("conversations.invite", "channel", channel, "users", bot.id());
    String ts = bot.ok("chat.postMessage", "channel", channel, "text", "a").path("ts").asText();

    assertThat(bot.error("pins.add", "channel", channel, "timestamp", ts))
        .isEqualTo("missing_scope");
    manager.ok("pins.add", "channel", channel, "timestamp", ts);

    assertThat(bot.ok("pins.list", "channel", channel).at("/items/0/message/ts").asText())
        .isEqualTo(ts);
  }

  static Stream<Receipt> receipts() {
    return Stream.of(new Receipt.Durable(), Receipt.Busy.forFillLevel(1));
  }

  @ParameterizedTest
  @MethodSource("receipts")
  void shouldRespondAfterCommitThatFollowsReceipt(Receipt receipt) {
    HeldLog log = new HeldLog(receipt, new CompletableFuture<>());
    log.draft().thenAcceptAsync(api.ingest::append);

    JsonNode response = botOn(log, ApiFixture.TIMEOUT).ok("chat.postMessage", inRoom("text", "a"));

    assertThat(response.required("message")).isEqualTo(newest());
  }

  @ParameterizedTest
  @MethodSource("receipts")
  void shouldNotCauseRetryIfMessageMayStillBeCommitted(Receipt receipt) {
    SlackBot stalled = botOn(new HeldLog(receipt, new CompletableFuture<>()), Duration.ZERO);

    assertThat(stalled.error("chat.postMessage", inRoom("text", "a"))).isEqualTo("fatal_error");
  }

  private SlackBot botOn(IngestLog log, Duration receiptTimeout) {
    Rate rate = new Rate(100, Duration.ofSeconds(1), 100);
    Duration never = ApiFixture.TIMEOUT;
    var settings =
        new ApiSettings(
            16,
            new ClientAddress(_ -> false),
            new AllowedOrigins(List.of()),
            Optional.empty(),
            "",
            receiptTimeout,
            never,
            rate,
            rate,
            rate,
            1024,
            never,
            never);
    return new SlackBot(bot.user().withClient(api.serve(settings, log)));
  }

  /** Answers at once, as a broker does, and holds the draft. */
  private record HeldLog(Receipt receipt, CompletableFuture<Draft> draft) implements IngestLog {
    @Override
    public CompletionStage<Receipt> append(Draft appended) {
      draft.complete(appended);
      return CompletableFuture.completedStage(receipt);
    }

    @Override
    public int partitions() {
      return 1;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void close() {}
  }
}
