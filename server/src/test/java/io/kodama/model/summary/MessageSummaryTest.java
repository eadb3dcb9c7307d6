package io.kodama.model.summary;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.Fuzz;
import io.kodama.docs.WireExamples;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageId;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.i18n.Languages;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.text.Bidi;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessageSummaryTest {
  private static final List<JsonNode> FIXTURE = WireExamples.of("summary.json").toList();
  private static final JsonNode GENERATED = FIXTURE.getLast();
  private static final List<String> PIECES =
      GENERATED.get("pieces").valueStream().map(JsonNode::asText).toList();
  private static final List<String> SYNTAX =
      List.of(
          "*a ",
          "**a)** ",
          "*_",
          "[",
          "[a](tel:(",
          "[ ](tel:1)",
          "> ",
          "\r\n",
          "\\",
          "\\*",
          "`a` ",
          "```\n",
          "- [x] a\n",
          "|-\n",
          "\\|",
          " ");
  private static final UserId ANN = new UserId(1);

  private static final List<String> SUMMARIZED =
      List.of(
          "messageType",
          "content",
          "mentions",
          "files",
          "extras",
          "poll",
          "forwarded",
          "call",
          "note",
          "stream");
  private static final Map<String, List<String>> OMITTED =
      Map.of(
          "identifies or places the message",
              List.of("roomId", "seq", "messageId", "userId", "clientId", "timestamp", "placement"),
          "is a response or a control for one",
              List.of("revision", "buttons", "confirmations", "request"),
          "is already in the content",
              List.of("groupMentions", "links", "linksRemoved", "source", "blocks", "data"));

  private int state = 1;

  @Test
  void shouldHaveADecisionForEveryProperty() {
    assertThat(
            Stream.of(Message.class, MessageExtras.class, Forwarded.class)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .map(RecordComponent::getName))
        .as(
            "Add a property that users read to MessageSummary, Forwarded.of, SecondaryTexts and docs/wire/summary.json. Then list it in SUMMARIZED, or else in OMITTED")
        .hasSameElementsAs(
            Stream.concat(SUMMARIZED.stream(), OMITTED.values().stream().flatMap(List::stream))
                .toList());
  }

  static List<JsonNode> examples() {
    return FIXTURE.subList(0, FIXTURE.size() - 1);
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldMatchTheSharedExample(JsonNode example) {
    MessageSummary summary =
        new MessageSummary(Map.of(ANN, "Ann *Lee*"), Map.of("ann", Optional.of(ANN)));
    Message message = message(example.get("message"));
    String english = example.get("en").asText();

    assertThat(summary.of(message, Languages.ENGLISH)).isEqualTo(english);
    assertThat(summary.of(message, Languages.match("ja")))
        .isEqualTo(example.path("ja").asText(english));
  }

  @Test
  void shouldKeepWhatTheWebAppShowsAsTyped() throws IOException {
    assertThat(LiteralTexts.all())
        .allSatisfy(line -> assertThat(plain(line)).isEqualToIgnoringWhitespace(line));
  }

  @Test
  void shouldTakeTheDirectionFromTheProse() {
    assertThat(WireExamples.of("direction.json"))
        .allSatisfy(
            example -> {
              String text = example.get("text").asText();
              Bidi shown =
                  new Bidi(
                      TextDirection.mark(plain(text), text), Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT);
              assertThat(shown.baseIsLeftToRight() ? "ltr" : "rtl")
                  .isEqualTo(example.get("direction").asText());
            });
  }

  @Test
  void shouldMatchTheWebAppInGeneratedTexts() {
    StringBuilder summaries = new StringBuilder();
    for (int i = 0; i < GENERATED.get("count").intValue(); i++) {
      StringBuilder text = new StringBuilder();
      for (int left = 1 + next(24); left > 0; left--) {
        text.append(PIECES.get(next(PIECES.size())));
      }
      summaries.append(plain(text.toString())).append('\n');
    }

    assertThat(summaries.toString().hashCode()).isEqualTo(GENERATED.get("checksum").intValue());
  }

  @Test
  void shouldReturnOneLineThatKeepsAllWords() {
    List<String> tokens = Stream.concat(PIECES.stream(), SYNTAX.stream()).toList();
    Fuzz.forEachSeed(
        random -> {
          String text =
              Fuzz.randomText(random, tokens, 60) + " 森 " + Fuzz.randomText(random, tokens, 60);

          assertThat(plain(text))
              .containsOnlyOnce("森")
              .doesNotContain("\n", "\0")
              .hasSizeLessThanOrEqualTo(text.length());
        });
  }

  @Test
  void shouldBoundTimeAndStack() {
    Fuzz.forEachRepetition(SYNTAX, 2 * MessageText.MAX_OTHER_BYTES, MessageSummaryTest::plain);
    Fuzz.forEachPattern(SYNTAX, 2 * MessageText.MAX_OTHER_BYTES, MessageSummaryTest::plain);
  }

  private int next(int bound) {
    state = state * 1_664_525 + 1_013_904_223;
    return (state >>> 8) % bound;
  }

  private static String plain(String text) {
    return PlainText.of(text, List.of(), Map.of());
  }

  private static Message message(JsonNode json) {
    JsonNode source = json.path("forwarded");
    MessageExtras extras =
        MessageExtras.NONE
            .withPoll(
                json.has("poll") ? Poll.of(json.findValuesAsText("text"), false, false) : null)
            .withCall(
                json.has("call")
                    ? new MessageExtras.Call(0, List.of(), json.at("/call/missed").asBoolean())
                    : null)
            .withNote(json.has("note") ? MessageExtras.Note.NEW : null)
            .withStream(json.has("streaming") ? new MessageExtras.StreamState.Open() : null)
            .withForwarded(
                source.isObject()
                    ? new Forwarded(
                        Instant.EPOCH,
                        source.get("content").asText(),
                        files(source),
                        null,
                        null,
                        null)
                    : null);
    return new Message(
            new RoomId(1),
            1,
            new MessageId(1),
            ANN,
            new UUID(0, 0),
            json.path("messageType").asText("text"),
            json.get("content").asText(),
            Instant.EPOCH)
        .with(
            Placement.PLAIN,
            json.path("mentions").valueStream().map(MessageSummaryTest::mention).toList())
        .with(files(json))
        .with(extras);
  }

  private static Mention mention(JsonNode json) {
    UserId user = json.has("userId") ? new UserId(json.get("userId").asLong()) : null;
    return new Mention(json.get("from").asInt(), json.get("to").asInt(), user);
  }

  private static List<Attachment> files(JsonNode owner) {
    return owner.path("files").valueStream().map(MessageSummaryTest::file).toList();
  }

  private static Attachment file(JsonNode json) {
    return new Attachment(
        new FileId(1),
        json.get("name").asText(),
        json.path("contentType").asText("text/plain"),
        1,
        null,
        json.has("durationMs") ? json.get("durationMs").asLong() : null,
        List.of());
  }
}
