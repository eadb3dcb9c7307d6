package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VisibleTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " \t\n",
        "\u00a0\u2003\u3000\u2028",
        "\u200b\u200c\u200d\u2060\ufeff",
        "\u3164",
        "\u115f\u1160\uffa0",
        "\u2800",
        "\u200e\u202e\u2066\u2069",
        "\ufe0f\udb40\udc20",
        "\u00ad\u034f\u180e",
        "\u0001\u0085"
      })
  void shouldTreatInvisibleTextAsBlank(String text) {
    assertThat(VisibleText.isBlank(text)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a",
        ".",
        "が",
        "か\u3099",
        "👨‍👩‍👧‍👦",
        "🏴\udb40\udc67\udb40\udc62\udb40\udc65\udb40\udc6e\udb40\udc67\udb40\udc7f",
        "🇯🇵",
        "❤️",
        "می\u200cخواهم",
        "क्\u200dष",
        "\u0301",
        "\u0600",
        "\u2801",
        "\ue000"
      })
  void shouldTreatVisibleTextAsNotBlank(String text) {
    assertThat(VisibleText.isBlank(text)).isFalse();
    assertThat(VisibleText.normalizeName(text)).isEqualTo(text);
  }

  /** Fails on a newer JDK if it adds invisible format characters. */
  @Test
  void shouldAgreeWithJdkOnFormatCharacters() {
    IntStream visible =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .filter(c -> Character.getType(c) == Character.FORMAT)
            .filter(c -> !VisibleText.isBlank(Character.toString(c)));

    // Signs that precede or enclose numbers, and the controls for annotations and hieroglyphs.
    assertThat(visible.boxed())
        .isNotEmpty()
        .allMatch(
            c ->
                (c >= 0x0600 && c <= 0x08E2)
                    || (c >= 0xFFF9 && c <= 0xFFFB)
                    || (c >= 0x110BD && c <= 0x110CD)
                    || (c >= 0x13430 && c <= 0x1343F));
  }

  @Test
  void shouldStripBidiOverridesFromNames() {
    assertThat(VisibleText.normalizeName("\u3000 \u202eann\u00a0")).isEqualTo("ann");
    assertThat(VisibleText.normalizeName("\u2068Ann\u2069")).isEqualTo("Ann");
    assertThat(VisibleText.normalizeName("ann\u200f")).isEqualTo("ann\u200f");
  }
}
