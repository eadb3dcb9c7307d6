package io.kodama.feature.moderation;

import static io.kodama.app.api.ApiFixture.newMessage;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.app.api.ValidatingApiClient;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.StubIngestLog;
import io.kodama.model.Draft;
import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests slow mode and blocked words over HTTP. */
class SendingRulesIT extends ModerationScenario {
  private final String messages = room + "/messages";

  private TestResponse blockWords(String... words) {
    return api.admin().patch("/admin/settings", Map.of("blocked_words", Arrays.asList(words)));
  }

  private TestResponse setSlowMode(Number seconds) {
    return owner.patch(room, Map.of("slow_mode_s", seconds));
  }

  @AfterEach
  void unblockWords() {
    blockWords();
  }

  /** Makes a second server load the rules, which the fixture's servers do not poll. */
  private ValidatingApiClient blockWordsThrough(ValidatingApiClient node, String... words) {
    expect(
        200, api.admin().withClient(node).patch("/admin/settings", Map.of("blocked_words", words)));
    return node;
  }

  private ValidatingApiClient serve(Function<Draft, CompletionStage<Receipt>> log) {
    Rate rate = Rate.perSecond(1_000, 1_000);
    return blockWordsThrough(
        api.serve(ApiFixture.settings(rate, rate, rate, 64), new StubIngestLog(log)));
  }

  @Test
  void shouldSetShowAndAuditSlowMode() {
    expect(403, ann.patch(room, Map.of("slow_mode_s", 5)));
    for (Number invalid : List.<Number>of(-1, 21_601, 1.5, 1L << 32)) {
      expect(422, setSlowMode(invalid));
    }
    assertThat(setSlowMode(21_600).text("slow_mode_s")).isEqualTo("21600");
    setSlowMode(21_600);
    assertThat(ann.get("/rooms").fieldValues("rooms", "slow_mode_s")).containsExactly("21600");
    assertThat(setSlowMode(0).json().has("slow_mode_s")).isFalse();
    assertThat(audited(roomId)).containsExactly("slow_mode_changed 21600", "slow_mode_changed 0");
  }

  @Test
  void shouldCountOnlyNewAcceptedMessages() {
    Map<String, Object> earlier = newMessage("before");
    ann.post(messages, earlier);
    setSlowMode(3_600);
    expect(202, ann.post(messages, earlier));
    expect(
        422,
        ann.post(
            messages,
            Map.of("client_id", UUID.randomUUID().toString(), "content", "x", "quote_seq", 99)));
    expect(202, send(ann, room, "first"));

    TestResponse second = expect(429, send(ann, room, "second"));

    assertThat(second.headers().firstValueAsLong("Retry-After").orElseThrow())
        .isBetween(3_000L, 3_600L);
    expect(202, send(ben, room, "another member"));
    setSlowMode(0);
    expect(202, send(ann, room, "second"));
  }

  @Test
  void shouldExemptRoomAdminsWhileTheyHaveTheRole() {
    setSlowMode(3_600);
    ApiFixture.sendMessages(owner, roomId, 2);
    owner.put(room + "/members/" + ann.id(), Map.of("role", "admin"));
    ApiFixture.sendMessages(ann, roomId, 2);
    owner.put(room + "/members/" + ann.id(), Map.of("role", "member"));
    expect(429, send(ann, room, "demoted"));
  }

  @Test
  void shouldHoldAcrossNodesAndAcceptStoredRetries() {
    Map<String, Object> earlier = newMessage("plonk");
    ann.post(messages, earlier);
    setSlowMode(3_600);
    ApiUser elsewhere = ann.withClient(blockWordsThrough(api.serveWith(_ -> {}), "plonk"));
    Map<String, Object> first = newMessage("first");
    expect(202, ann.post(messages, first));

    expect(429, send(elsewhere, room, "second"));
    expect(202, elsewhere.post(messages, first));
    expect(202, elsewhere.post(messages, earlier));
  }

  @Test
  void shouldAcceptRetryOfMessageThatIsStillInTheLog() {
    setSlowMode(3_600);
    AtomicReference<Receipt> receipt =
        new AtomicReference<>(new Receipt.Busy(Duration.ofSeconds(1)));
    ApiUser sender = ann.withClient(serve(_ -> CompletableFuture.completedStage(receipt.get())));
    expect(503, send(sender, room, "starts no interval"));
    receipt.set(new Receipt.Durable());
    Map<String, Object> queued = newMessage("plonk");
    expect(202, sender.post(messages, queued));

    expect(202, sender.post(messages, queued));
    blockWordsThrough(sender.client(), "plonk");
    expect(202, sender.post(messages, queued));
    expect(422, send(sender, room, "plonk"));
    expect(429, send(sender, room, "second"));
  }

  @Test
  void shouldRejectBlockedWordsInMessagesAndEdits() {
    assertThat(api.admin().get("/admin/settings").json().get("blocked_words")).hasToString("[]");
    expect(200, blockWords(" Plonk ", "Plonk", "バカ"));
    assertThat(
            api.admin()
                .patch("/admin/settings", Map.of("name", "Team"))
                .json()
                .get("blocked_words"))
        .extracting(JsonNode::asText)
        .containsExactly("Plonk", "バカ");

    expect(422, "blocked_word", send(owner, room, "**PLONK**!"));
    expect(202, send(ann, room, "plonker"));
    expect(422, "blocked_word", ann.patch(messages + "/1", Map.of("content", "おおばかもの")));
  }

  @Test
  void shouldValidateBlockedWords() {
    for (String word : Arrays.asList(null, "", " ", "\u200B", "a\0", "x".repeat(101))) {
      expect(422, blockWords("fine", word));
    }
    String[] words = IntStream.range(0, 1_001).mapToObj(i -> "plonk" + i).toArray(String[]::new);
    expect(422, blockWords(words));
    expect(200, blockWords(Arrays.copyOf(words, 1_000)));
    expect(422, send(ann, room, "plonk999"));
  }

  @Test
  void shouldApplyOnlyBlockedWordsToTheEditsOfANote() {
    send(owner, room, "Agenda");
    String note = messages + "/1";
    long rev = owner.put(note + "/note", Map.of()).json().path("rev").asLong();
    setSlowMode(3_600);
    blockWords("plonk");
    send(ann, room, "starts the interval");

    expect(
        422,
        "blocked_word",
        ann.patch(note, Map.of("content", "long ".repeat(1_000) + "plonk", "rev", rev)));
    expect(200, ann.patch(note, Map.of("content", "Minutes", "rev", rev)));
  }

  @Test
  void shouldApplyBothRulesToBots() {
    ApiUser bot = api.createBot("read", "write");
    owner.put(room + "/members/" + bot.id(), Map.of("role", "member"));
    setSlowMode(3_600);
    blockWords("plonk");

    expect(422, "blocked_word", send(bot, room, "plonk"));
    expect(202, send(bot, room, "first"));
    expect(429, send(bot, room, "second"));
  }

  @Test
  void shouldApplyOnlyBlockedWordsToWebhooks() {
    String hook =
        owner
            .post(room + "/webhooks", Map.of("name", "Builds"))
            .text("url")
            .replaceFirst(".*/api/v1", "");
    setSlowMode(3_600);
    blockWords("plonk");

    expect(
        422,
        "blocked_word",
        api.client.call(null, "POST", hook, Map.of("text", "long ".repeat(1_000) + "plonk")));
    expect(200, api.client.call(null, "POST", hook, Map.of("text", "one")));
    expect(200, api.client.call(null, "POST", hook, Map.of("text", "two")));
    assertThat(ann.get(messages).fieldValues("messages", "content")).containsExactly("one", "two");
  }
}
