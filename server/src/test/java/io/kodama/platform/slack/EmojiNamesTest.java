package io.kodama.platform.slack;

import static org.assertj.core.api.Assertions.assertThat;

import net.fellbaum.jemoji.Emoji;
import net.fellbaum.jemoji.EmojiManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmojiNamesTest {

  @ParameterizedTest
  @CsvSource({
    "+1::skin-tone-2, 👍🏻",
    "woman-bowing::skin-tone-2, 🙇🏻‍♀️",
    "bowing_woman::skin-tone-6, 🙇🏿‍♀️",
    "v::skin-tone-4, ✌🏽",
    "handshake::skin-tone-2-6, 🫱🏻‍🫲🏿",
    "people_holding_hands::skin-tone-3, 🧑🏼‍🤝‍🧑🏼",
    "handshake::skin-tone-3-4, 🫱🏼‍🫲🏽",
    "rocket::skin-tone-3, 🚀",
    "+1_light_skin_tone, 👍🏻",
    "+1_medium_light_skin_tone, 👍🏼",
    "+1_medium_skin_tone, 👍🏽",
    "woman-bowing_medium_dark_skin_tone, 🙇🏾‍♀️",
    "handshake_light_skin_tone_dark_skin_tone, 🫱🏻‍🫲🏿",
    "ours_light_skin_tone, :ours_light_skin_tone:",
    "::skin-tone-2, :::skin-tone-2:",
  })
  void shouldApplySkinTones(String name, String expected) {
    assertThat(EmojiNames.toText(name)).isEqualTo(expected);
  }

  @Test
  void shouldReturnOneValidEmojiForEveryNameWithATone() {
    for (Emoji emoji : EmojiManager.getAllEmojis()) {
      for (String alias : emoji.getSlackAliases()) {
        for (int tone = 0; tone < 5 && !alias.contains("skin-tone"); tone++) {
          String name = alias.replace(":", "") + "::skin-tone-" + (tone + 2);
          String toned = EmojiNames.toText(name);
          int modifier = 0x1F3FB + tone;

          assertThat(EmojiManager.isEmoji(toned)).as(name).isTrue();
          assertThat(
                  toned
                      .codePoints()
                      .filter(Character::isEmojiModifier)
                      .allMatch(c -> c == modifier))
              .as(name)
              .isTrue();
        }
      }
    }
  }
}
