package io.kodama.feature.integrations.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import io.kodama.model.Mentions;
import io.kodama.model.MessageText;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebhookTextsTest {

  @Test
  void shouldSplitALongCodeBlockAtALineAndReopenIt() {
    assertThat(WebhookTextSplitter.split("```sh\n" + "@all done\n".repeat(500) + "```"))
        .containsExactly(
            "```sh\n" + "@all done\n".repeat(399) + "```",
            "```sh\n" + "@all done\n".repeat(101) + "```");
  }

  @Test
  void shouldNotSplitUrl() {
    String words = "a ".repeat(1995);

    assertThat(WebhookTextSplitter.split(words + "https://x.test/@all"))
        .containsExactly(words, "https://x.test/@all");
  }

  @Test
  void shouldEndTheTenthPartWithAnEllipsis() {
    List<String> parts = WebhookTextSplitter.split("🌲".repeat(50_000));

    assertThat(parts).hasSize(10).last().isEqualTo("🌲".repeat(3999) + "…");
  }

  @Test
  void shouldKeepCodeInsideOfCodeInEveryPart() {
    Fuzz.forEachSeed(
        random -> {
          String code = Fuzz.pick(random, List.of("@all ", "@all\n")).repeat(random.nextInt(1200));
          String format = Fuzz.pick(random, List.of("\n```\n%sx\n```", " `%sx`", " ```%sx```"));
          String text = "森".repeat(random.nextInt(4100)) + format.formatted(code);

          List<String> parts = WebhookTextSplitter.split(text);

          assertThat(parts)
              .allMatch(part -> part.length() <= MessageText.MAX_CODE_POINTS)
              .noneMatch(Mentions::mayMentionAll);
          assertThat(String.join("", parts).replaceAll("[`\n]", ""))
              .isEqualTo(text.replaceAll("[`\n]", ""));
        });
  }

  @Test
  void shouldSkipBlankPartsInLinearTime() {
    String text = " ".repeat(2_000_000) + "森";
    Fuzz.runCapped("blank", () -> assertThat(WebhookTextSplitter.split(text)).containsExactly("森"));
  }
}
