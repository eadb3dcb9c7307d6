package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.model.summary.LiteralTexts;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkdownConverterTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
    **a** *b* _c_ ~~d~~ ***e*** => *a* _b_ _c_ ~d~ *_e_*
    **a *b* c** => *a _b_ c*
    deploy  a_b 2 * 3 * 4 C:\\tmp => deploy  a_b 2 * 3 * 4 C:\\tmp
    <!channel> & <@U1> => &lt;!channel&gt; &amp; &lt;@U1&gt;
    `**a** <b> [c](https://d.example)` => `**a** &lt;b&gt; [c](https://d.example)`
    **[a>b](https://x.example/?a&b)** => *<https://x.example/?a&amp;b|a&gt;b>*
    [a](https://x.example/b_(c)) => <https://x.example/b_(c)|a>
    https://x.example/a and <https://y.example> => <https://x.example/a> and <https://y.example>
    ann@x.example => <mailto:ann@x.example|ann@x.example>
    hi 👋 👍🏽🎉 © 1 $1 => hi :wave: :+1::skin-tone-4::tada: © 1 $1
    これは**大事**です \\*a\\* 2\\*3 => これは*大事*です *a* 2\\*3
    Done![log](https://x.example) => Done!<https://x.example|log>
    会議は\u2060~~\u2060月曜\u2060~~\u2060火曜 => 会議は~月曜~火曜
    - \u2064a \u2063_b\u2063_ [c\u2060*\u2060d\u2060*\u2060](https://x.example) => - a _b_ <https://x.example|c*d*>
    done🎉 => done🎉
    """)
  void shouldConvert(String markdown, String mrkdwn) {
    assertThat(MarkdownConverter.toMrkdwn(markdown, List.of())).isEqualTo(mrkdwn);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "+1",
        "-1",
        "eyes",
        "heart",
        "white_check_mark",
        "thinking_face",
        "one",
        "v::skin-tone-3",
        "handshake::skin-tone-2-6"
      })
  void shouldReturnSlackNameOfEmoji(String name) {
    assertThat(EmojiNames.toSlackName(EmojiNames.findEmoji(name).orElseThrow())).isEqualTo(name);
  }

  @Test
  void shouldKeepLiteralText() throws IOException {
    assertThat(LiteralTexts.all())
        .allSatisfy(
            text ->
                assertThat(
                        MrkdwnConverter.toPlainText(
                            MarkdownConverter.toMrkdwn(text, List.of()), new TestSlackNames()))
                    .isEqualTo(text));
  }

  /** Slack's own syntax applies to a bot's text, so some delimiters are hidden. */
  @Test
  void shouldAddNoVisibleDelimiterToTextFromSlack() throws IOException {
    assertThat(LiteralTexts.all())
        .allSatisfy(
            text -> {
              String markdown =
                  MrkdwnConverter.toMarkdown(MarkdownConverter.escape(text), new TestSlackNames());
              assertThat(LiteralTexts.summaryOf(markdown).replaceAll("[^*~]", ""))
                  .hasSizeLessThanOrEqualTo(text.replaceAll("[^*~]", "").length());
            });
  }

  @Test
  void shouldNeverLoseTextOrForgeMention() {
    List<String> pieces =
        List.of(
            "*",
            "**",
            "~~",
            "`",
            "```",
            "\n",
            " ",
            "[",
            "](",
            ")",
            "https://a.example",
            "<",
            ">",
            "@U1",
            "!here",
            "|",
            "\\",
            "$",
            "\uFDD2",
            "🎉",
            "語");
    Random random = new Random(44);
    for (int round = 0; round < 2_000; round++) {
      String text =
          random.ints(16, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
      String mrkdwn = MarkdownConverter.toMrkdwn(text, List.of());
      assertThat(mrkdwn).as(text).doesNotContain("<@", "<!", "\uFDD2");
      assertThat(mrkdwn.replaceAll("[^語]", "")).as(text).isEqualTo(text.replaceAll("[^語]", ""));
    }
  }
}
