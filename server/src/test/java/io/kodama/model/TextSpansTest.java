package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.Fuzz;
import io.kodama.docs.LanguageSamples;
import io.kodama.docs.WireExamples;
import io.kodama.model.TextSpans.Kind;
import io.kodama.model.TextSpans.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The web app's {@code tokenize.test.ts} passes the same examples. */
class TextSpansTest {

  private static final List<JsonNode> FIXTURE = WireExamples.of("text.json").toList();
  private static final JsonNode GENERATED = FIXTURE.getLast();
  private static final List<String> PIECES = strings(GENERATED, "pieces");
  private static final Map<String, Optional<UserId>> KNOWN =
      Map.of(
          "ann", Optional.of(new UserId(1)),
          "ken", Optional.of(new UserId(2)),
          "all", Optional.empty());

  private int state = 1;

  static List<JsonNode> examples() {
    return FIXTURE.subList(0, FIXTURE.size() - 1);
  }

  @ParameterizedTest
  @MethodSource("examples")
  void shouldMatchTheSharedExample(JsonNode example) {
    String text = example.get("text").textValue();

    assertThat(spans(Kind.CODE, text)).as(text).isEqualTo(strings(example, "code"));
    assertThat(spans(Kind.ADDRESS, text)).as(text).isEqualTo(strings(example, "addresses"));
    assertThat(mentions(text)).as(text).isEqualTo(strings(example, "mentions"));
    assertThat(shortcodes(text)).as(text).isEqualTo(strings(example, "shortcodes"));
  }

  @Test
  void shouldFindTheSameAsTheWebAppInGeneratedTexts() {
    int checksum = 0;
    for (int i = 0; i < GENERATED.get("count").intValue(); i++) {
      StringBuilder text = new StringBuilder();
      for (int left = 1 + next(24); left > 0; left--) {
        text.append(PIECES.get(next(PIECES.size())));
      }
      for (Span span : TextSpans.in(text.toString())) {
        int kind = span.kind() == Kind.CODE ? 0 : 1;
        checksum = ((checksum * 31 + kind) * 31 + span.from()) * 31 + span.to();
      }
      checksum = checksum * 31 + shortcodes(text.toString()).size();
    }

    assertThat(checksum).isEqualTo(GENERATED.get("checksum").intValue());
  }

  @Test
  void shouldLoseNothingAndFindNoMentionInACodeBlock() {
    Fuzz.forEachSeed(
        random -> {
          String text = Fuzz.randomText(random, PIECES, 40);
          String fence = "`".repeat(200);

          assertThat(TextSpans.replace(text, (_, span) -> span, plain -> plain)).isEqualTo(text);
          assertThat(Shortcodes.replace(text, name -> ":" + name + ":")).isEqualTo(text);
          assertThat(Mentions.mayMentionAll(text)).isEqualTo(mentions(text).contains("@all"));
          assertThat(Mentions.findCandidates(fence + "\n" + text + "\n" + fence)).isEmpty();
        });
  }

  @Test
  void shouldTakeLinearTime() {
    List<String> tokens =
        List.of(
            "`",
            "`@all` ",
            "```a\n",
            "> ",
            "\\",
            "a.",
            "a",
            "a@",
            "@a.",
            "a://",
            "a://:",
            "a.bc:1",
            "a.bc/",
            "mailto:",
            "http://a/(",
            ":a");
    Fuzz.forEachRepetition(tokens, 128 * 1024, text -> Mentions.mayMentionAll(text + " @all `:`"));
  }

  /** The same generator as in the web app's test. */
  private int next(int bound) {
    state = state * 1_664_525 + 1_013_904_223;
    return (state >>> 8) % bound;
  }

  private static List<String> strings(JsonNode example, String field) {
    return example.path(field).valueStream().map(JsonNode::textValue).toList();
  }

  private static List<String> spans(Kind kind, String text) {
    return TextSpans.in(text).stream()
        .filter(span -> span.kind() == kind)
        .map(span -> text.substring(span.from(), span.to()))
        .toList();
  }

  private static List<String> mentions(String text) {
    int[] codePoints = text.codePoints().toArray();
    return Mentions.resolve(Mentions.findCandidates(text), KNOWN).stream()
        .map(mention -> new String(codePoints, mention.from(), mention.to() - mention.from()))
        .toList();
  }

  private static List<String> shortcodes(String text) {
    List<String> names = new ArrayList<>();
    Shortcodes.replace(
        text,
        name -> {
          names.add(name);
          return name;
        });
    return names;
  }

  @ParameterizedTest
  @MethodSource(LanguageSamples.SOURCE + "links")
  void shouldFindLinksInEachLanguage(String sample) {
    StringBuilder marked = new StringBuilder(LanguageSamples.unmarked(sample));
    TextSpans.in(marked.toString())
        .reversed()
        .forEach(span -> marked.insert(span.to(), ']').insert(span.from(), '['));

    assertThat(marked).hasToString(sample);
  }
}
