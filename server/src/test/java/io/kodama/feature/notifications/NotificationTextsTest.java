package io.kodama.feature.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NotificationTextsTest {

  @Test
  void shouldIncludeAvailableDetailsInBody() {
    assertThat(NotificationTexts.of("en").body(1, null, null)).isEqualTo("New message");
    assertThat(NotificationTexts.of("en").body(3, null, null)).isEqualTo("3 new messages");
    assertThat(NotificationTexts.of("en").body(1, "Ann", null)).isEqualTo("Ann sent a message");
    assertThat(NotificationTexts.of("en").body(3, "Ann", "on my\n way"))
        .isEqualTo("3 new messages, Ann: on my way");
    assertThat(NotificationTexts.of("ja").body(1, "桜", null)).isEqualTo("桜さんからのメッセージ");
    assertThat(NotificationTexts.of("ja").body(2, "桜", "100%です")).isEqualTo("新着2件 桜: 100%です");
  }

  @Test
  void shouldSummarizeAllRooms() {
    assertThat(NotificationTexts.of("en").total(12, 3)).isEqualTo("12 new messages in 3 rooms");
    assertThat(NotificationTexts.of("ja").total(12, 3)).isEqualTo("3件の会話に新着メッセージ計12件");
  }

  @Test
  void shouldTruncateLongMessage() {
    assertThat(NotificationTexts.of("en").body(1, null, "🌸".repeat(201)))
        .isEqualTo("🌸".repeat(200) + "…");
  }
}
