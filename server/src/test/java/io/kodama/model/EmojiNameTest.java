package io.kodama.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmojiNameTest {

  @ParameterizedTest
  @CsvSource({
    "shipit, shipit",
    "party_parrot, party_parrot",
    ":ShipIt:, shipit",
    "了解です, 了解です",
    "ｶﾚｰ, カレー",
    "ＯＫ２, ok2",
    "a-b+c, a-b+c"
  })
  void shouldNormalizeName(String typed, String name) {
    assertThat(EmojiName.of(typed)).contains(new EmojiName(name));
    assertThat(ReactionText.of(":" + name + ":")).contains(":" + name + ":");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a", "30", "+1", "two words", "a/b", "a:b", "😀😀", "<b>", "a.b", "::"})
  void shouldRejectInvalidName(String typed) {
    assertThat(EmojiName.of(typed)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 31})
  void shouldFitIntoAReaction(int length) {
    String name = "あ".repeat(length);

    assertThat(EmojiName.of(name).isPresent())
        .isEqualTo(ReactionText.of(":" + name + ":").isPresent());
  }
}
