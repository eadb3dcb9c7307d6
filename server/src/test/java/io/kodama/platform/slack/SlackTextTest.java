package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.Fuzz;
import io.kodama.SeededProperty;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlackTextTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final SlackMentionResolver NAMES =
      new SlackMentionResolver() {
        @Override
        public String user(String id, @Nullable String label) {
          return "@" + (label == null ? id.toLowerCase(Locale.ROOT) : label);
        }

        @Override
        public String channel(String id, @Nullable String label) {
          return "#" + (label == null ? id : label);
        }

        @Override
        public String emoji(String name) {
          return name.equals("leaves") ? "🍃" : ":" + name + ":";
        }
      };

  private static String markdown(String json) {
    try {
      return SlackMessageConverter.toMarkdown(JSON.readTree(json), NAMES);
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "*bold* and ~gone~ → **bold** and ~~gone~~",
        "2*3*4 and ~/home~ → 2*3*4 and ~~/home~~",
        "*<@U1> said* it → **@u1 said** it",
        "`a*b*c` &amp; `&lt;b&gt;` → `a*b*c` & `<b>`",
        "a &lt; b &amp;&amp; &amp;lt; → a < b && &lt;",
        "&lt;@U1&gt; is text → <@U1> is text",
        "<https://x.example/a?b=1&amp;c=2> → https://x.example/a?b=1&c=2",
        "<https://x.example/(1)|here [now]> → [here \\[now\\]](https://x.example/%281%29)",
        "<mailto:a@x.example|a@x.example> → a@x.example",
        "<!here> <!subteam^S1|@makers> <!date^1^{date}|today> → @here @makers today",
        "<#C1|general> and <#C2> → #general and #C2",
        ":leaves: at 10:30:00 :ours: → 🍃 at 10:30:00 :ours:",
        "<> <unclosed → <> <unclosed",
      })
  void shouldConvertSlackMarkup(String written, String expected) {
    JsonNode message = JSON.createObjectNode().put("text", written);

    assertThat(SlackMessageConverter.toMarkdown(message, NAMES)).isEqualTo(expected);
  }

  @Test
  void shouldPreferBlocksOverFallbackText() {
    assertThat(
            markdown(
                """
                {"text": "fallback", "blocks": [{"type": "rich_text", "elements": [
                  {"type": "rich_text_section", "elements": [
                    {"type": "text", "text": "Bring ", "style": {"bold": true}},
                    {"type": "text", "text": "2*3*4 cups"}]},
                  {"type": "rich_text_list", "style": "ordered", "elements": [
                    {"type": "rich_text_section", "elements": [{"type": "text", "text": "tea"}]},
                    {"type": "rich_text_section", "elements": [{"type": "emoji", "name": "leaves"}]}]},
                  {"type": "rich_text_quote", "elements": [{"type": "text", "text": "a\\nb"}]},
                  {"type": "rich_text_preformatted", "elements": [{"type": "text", "text": "x = 1"}]}]}]}
                """))
        .isEqualTo(
            """
            **Bring** 2*3*4 cups
            1. tea
            2. 🍃
            > a
            > b
            ```
            x = 1
            ```""");
  }

  @Test
  void shouldConvertAttachments() {
    assertThat(
            markdown(
                """
                {"text": "", "attachments": [{"title": "Disk full", "title_link": "https://g.example/1",
                  "text": "*db1* has 2 % left", "fields": [{"title": "Since", "value": "09:12"}]}]}
                """))
        .isEqualTo("[Disk full](https://g.example/1)\n**db1** has 2 % left\n**Since:** 09:12");
    assertThat(markdown("{\"attachments\": [{\"fallback\": \"Build 512 passed\"}]}"))
        .isEqualTo("Build 512 passed");
    assertThat(
            markdown(
                """
                {"text": "see https://x.example", "attachments": [{"from_url": "https://x.example", "text": "A page"}]}
                """))
        .as("a link preview is not message text")
        .isEqualTo("see https://x.example");
  }

  @Test
  void shouldConvertAnyInput() {
    List<String> parts =
        List.of(
            "*", "~", "`", "```", "<", ">", "|", "@U1", "#", "!", ":", "a", " ", "\n", "&amp;",
            "\uFDD2");
    SeededProperty.check(
        random -> {
          StringBuilder text = new StringBuilder();
          random.ints(60, 0, parts.size()).forEach(i -> text.append(parts.get(i)));
          JsonNode message = JSON.createObjectNode().put("text", text.toString());
          assertThat(SlackMessageConverter.toMarkdown(message, NAMES)).doesNotContain("\uFDD2");
        });
  }

  @Test
  void shouldConvertInLinearTime() {
    for (String part : List.of("*a ", "`", "```", "<", "~ ~", ":a", "*~`<", "<a|")) {
      JsonNode message = JSON.createObjectNode().put("text", part.repeat(40_000));
      Fuzz.runCapped(part, () -> SlackMessageConverter.toMarkdown(message, NAMES));
    }
  }
}
