package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReactionTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "👍",
        "👍🏽",
        "了解",
        "+1",
        "LGTM",
        "1",
        "👨‍👩‍👧‍👦",
        "🇯🇵",
        "🏴󠁧󠁢󠁳󠁣󠁴󠁿",
        "が",
        "葛󠄀",
        "C#"
      })
  void shouldAcceptEmojiOrWord(String text) {
    assertThat(ReactionText.of(text)).contains(text);
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "\u2764, \u2764\uFE0F",
    "\u2764\uFE0E, \u2764\uFE0F",
    "\u2764\uFE0F, \u2764\uFE0F",
    "\uD83D\uDC4D\uFE0F, \uD83D\uDC4D",
    "\u261D\uFE0F\uD83C\uDFFD, \u261D\uD83C\uDFFD",
    "\u2764\u200D\uD83D\uDD25, \u2764\uFE0F\u200D\uD83D\uDD25",
    "1\u20E3, 1\uFE0F\u20E3",
    "\u304B\u3099, \u304C",
  })
  void shouldNormalizeReaction(String typed, String form) {
    assertThat(ReactionText.of(typed)).contains(form);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "a b",
        "a\tb",
        "a/b",
        "a\u0000",
        "\u3000",
        "\u200B",
        "a\u00A0b",
        "\uD83D"
      })
  void shouldRejectInvalidReaction(String text) {
    assertThat(ReactionText.of(text)).isEmpty();
  }

  @Test
  void shouldAcceptUpToThirtyTwoCharacters() {
    assertThat(ReactionText.of("🌲".repeat(32))).isPresent();
    assertThat(ReactionText.of("🌲".repeat(33))).isEmpty();
  }
}
