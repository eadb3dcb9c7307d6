package io.kodama.feature.translations;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.translations.Literals.Range;
import io.kodama.feature.translations.MaskedText.Restored;
import io.kodama.model.Mentions;
import io.kodama.model.TextSpans;
import io.kodama.model.summary.InlineElement;
import io.kodama.model.summary.SyntaxScanner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaskedTextTest {
  private static final List<String> LITERALS =
      List.of(
          "`rm -rf {1}`",
          "https://example.com/a?b=1",
          "[label](https://example.com/b)",
          "ann@example.com",
          "@ann",
          "＠田中",
          ":tada:",
          "👩‍💻",
          "report.pdf",
          "{1}",
          "｛２｝",
          "\n```\nx = 1\n```\n");
  private static final List<String> WORDS = List.of("hello", "確認", "**bold**", "a,", "(b)", "\n");
  private static final List<String> HOSTILE =
      List.of(
          "https://evil.test/x",
          "evil.test",
          ".evil.test",
          "@evil.test",
          "/evil",
          "@all",
          "＠bob",
          "@",
          "[",
          "](",
          ")",
          "![",
          "](http:evil)",
          "](mailto:evil)",
          "`",
          "```",
          "\\",
          ":evil:",
          "{1}",
          "{99}",
          "{0}",
          "evil",
          "\n> ",
          "\u2063",
          "|");

  private static Optional<String> restore(String source, String answer) {
    return new MaskedText(source, List.of()).restore(answer).map(Restored::text);
  }

  @Test
  void shouldHideEachLiteralFromTheModel() {
    String source =
        "@ann see [the plan](https://a.example/x_(y)), `a b`, b.example, c@d.example 👍🏽:ok: {2}";

    assertThat(new MaskedText(source, List.of()).text())
        .isEqualTo("{1} see [the plan]({2}), {3}, {4}, {5} {6} {7}");
  }

  @Test
  void shouldKeepTextThatLooksLikeAPlaceholder() {
    assertThat(restore("{2} and `x` and {1}", "{3} und ｛２｝ und { 1 }"))
        .contains("{1} und `x` und {2}");
  }

  @Test
  void shouldMoveAResolvedMentionAndTranslateTheWordsAfterIt() {
    MaskedText masked = new MaskedText("@张三请确认", List.of(new Range(0, 3)));

    assertThat(masked.text()).isEqualTo("{1}请确认");
    assertThat(masked.restore("Please check, {1}-san"))
        .contains(new Restored("Please check, @张三-san", List.of(14)));
  }

  @Test
  void shouldSeparateALiteralFromAnAdjoiningWord() {
    assertThat(restore("See https://a.example/ now", "今{1}参照")).contains("今 https://a.example/ 参照");
    assertThat(restore("Run\n```\nls\n```\nnow", "今{1}を実行")).contains("今\n```\nls\n```\nを実行");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{1} {2}",
        "{1} {2} {3} {3}",
        "{1} {2} {3} {4}",
        "{1} {2} {3} https://evil.test",
        "{1} {2} {3} ｅｖｉｌ．ｔｅｓｔ",
        "{1} {2} {3} evil\u200b.test",
        "{1} {2} {3} x@evil.test",
        "{1} {2} {3} [x](http:evil)",
        "{1} {2} {3} [x](tel:911)",
        "{1} {2} {3} @all",
        "{1} {2} {3} :custom_image:",
        "{1}.lee {2} {3}",
        "{1} {2}.evil.test {3}",
        "{1} {2}?to=evil {3}",
        "{1} [your bank]({2}) {3}",
        "{1} ![]({2}) {3}",
        "{1} `{2}` {3}",
        "{1} {2} \\{3}"
      })
  void shouldRejectAnAnswerThatChangesWhatIsRendered(String answer) {
    String source = "@ann https://a.example/x `code`";

    assertThat(restore(source, "{3} {1} {2}")).isPresent();
    assertThat(restore(source, answer)).isEmpty();
  }

  @Test
  void shouldRestoreEveryTextFromAnUnchangedAnswer() {
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      String source = randomText(random);

      assertThat(restore(source, new MaskedText(source, List.of()).text())).contains(source);
    }
  }

  @Test
  void shouldNeverAcceptAHostileAnswerThatRendersOtherLiterals() {
    Random random = new Random(2);
    int accepted = 0;
    for (int i = 0; i < 3_000; i++) {
      String source = randomText(random);
      MaskedText masked = new MaskedText(source, List.of());
      List<String> pieces = new ArrayList<>(List.of(masked.text().split("(?=[{ ])|(?<=[} ])", -1)));
      for (int n = random.nextInt(1, 4); n > 0; n--) {
        pieces.add(random.nextInt(pieces.size() + 1), pick(random, HOSTILE));
      }
      Collections.swap(pieces, random.nextInt(pieces.size()), random.nextInt(pieces.size()));
      Optional<Restored> result = masked.restore(String.join("", pieces));
      if (result.isPresent()) {
        accepted++;
        String text = result.get().text();
        assertThat(rendered(text)).as(text).isEqualTo(rendered(source));
        assertThat(text).doesNotContain("evil.test", "http:evil", "mailto:evil");
      }
    }
    assertThat(accepted).as("harmless answers").isBetween(100, 2_000);
  }

  private static List<String> rendered(String text) {
    return Stream.of(
            TextSpans.in(text).stream().map(span -> text.substring(span.from(), span.to())),
            SyntaxScanner.of(text).elements().stream()
                .filter(element -> element.kind() == InlineElement.Kind.LINK)
                .map(link -> link.urlIn(text)),
            Mentions.findCandidates(text).stream().map(one -> one.names().getLast().text()))
        .flatMap(items -> items)
        .sorted()
        .toList();
  }

  private static String randomText(Random random) {
    return String.join(
        " ",
        Stream.generate(() -> pick(random, random.nextBoolean() ? LITERALS : WORDS))
            .limit(random.nextInt(1, 8))
            .toList());
  }

  private static String pick(Random random, List<String> items) {
    return items.get(random.nextInt(items.size()));
  }
}
