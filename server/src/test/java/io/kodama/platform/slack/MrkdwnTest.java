package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.model.Mentions;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MrkdwnTest {

  private static final SlackMentionResolver NAMES = new TestSlackNames();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "`List<Seed>`",
        "```\nMap<String, List<X>> m; // *a* :smile: <!channel> <@U1>\n```",
        "a < b > c",
        "Map<String, List<X>>, Promise<string|null> and List<@NonNull String>",
        "<div> <!-- note --> <!DOCTYPE html> <xs:element> <ann@x.test>",
        "`:smile: *a* ~b~ _c_ <!channel>`",
        "``a ` *b*``",
        "it`s `*a*`",
        "https://x.test/:smile:/*a*/~b~/_c_",
        "std::thread::spawn host:100:200 fe80::a:b:1 00:ab:cd:00 a:b:c"
      })
  void shouldKeepLiteralText(String text) {
    assertThat(MrkdwnConverter.toMarkdown(text, NAMES)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "`List&lt;Seed&gt; a &amp;&amp; b` → `List<Seed> a && b`",
        "`curl <https://x.test/?a&amp;b>` → `curl https://x.test/?a&b`",
        "`ping <http://x.test|x.test> <mailto:a@x.test|a@x.test>` → `ping x.test a@x.test`",
        "a < b, <https://x.test|`c`> > d → a < b, [`c`](https://x.test) > d",
        "*see `a*b` at https://x.test/a* → **see `a*b` at https://x.test/a**",
        "&lt;https://x.test/a&gt; <|label> → <https://x.test/a> label",
        ":tada::rocket: 完了:tada: :+1::skin-tone-2: → 🎉🚀 完了🎉 👍🏻",
        "'a ```@all``` b ```c```' → 'a \n```\n@all\n```\n b \n```\nc\n```'",
        "'>a >b\n&gt;*c*\n```\n>d```' → '> a >b\n> **c**\n```\n>d\n```'",
        "'&gt; ```a```' → '> ```\n> a\n> ```'"
      })
  void shouldConvertMrkdwnToMarkdown(String mrkdwn, String markdown) {
    assertThat(MrkdwnConverter.toMarkdown(mrkdwn, NAMES)).isEqualTo(markdown);
  }

  @Test
  void shouldKeepRichTextWithBackticksInCode() throws IOException {
    String message =
        """
        {"blocks": [{"type": "rich_text", "elements": [
          {"elements": [{"type": "text", "text": "`@all`", "style": {"code": true}}]},
          {"type": "rich_text_preformatted", "elements": [{"text": "```\\n@all"}]}]}]}
        """;

    String markdown = SlackMessageConverter.toMarkdown(new ObjectMapper().readTree(message), NAMES);

    assertThat(markdown).isEqualTo("`` `@all` ``\n````\n```\n@all\n````");
    assertThat(Mentions.findCandidates(markdown)).isEmpty();
  }
}
