package io.kodama.core.ingest.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PublishingSessionTest {

  private static final Duration ROUND_DURATION = Duration.ofMillis(4);

  @Test
  void shouldNotPauseAfterSingleDraft() {
    assertThat(RabbitPublishingSession.lingerTime(1, ROUND_DURATION)).isZero();
  }

  @Test
  void shouldPauseBrieflyAfterFewDrafts() {
    assertThat(RabbitPublishingSession.lingerTime(2, ROUND_DURATION))
        .isEqualTo(Duration.ofMillis(3));
    assertThat(RabbitPublishingSession.lingerTime(31, ROUND_DURATION))
        .isEqualTo(Duration.ofMillis(3));
  }

  @Test
  void shouldScalePauseWithDraftCount() {
    assertThat(RabbitPublishingSession.lingerTime(32, ROUND_DURATION)).isEqualTo(ROUND_DURATION);
    assertThat(RabbitPublishingSession.lingerTime(64, ROUND_DURATION))
        .isEqualTo(ROUND_DURATION.multipliedBy(2));
    assertThat(RabbitPublishingSession.lingerTime(5000, ROUND_DURATION))
        .isEqualTo(ROUND_DURATION.multipliedBy(3));
  }

  @Test
  void shouldReturnToBriefPausesAfterSlowConfirmAtModerateRate() {
    double draftsPerMilli = 0.6;
    Duration round = Duration.ofMillis(12);
    Duration pause = Duration.ofMillis(50);

    for (int i = 0; i < 2; i++) {
      int drafts = (int) (draftsPerMilli * (double) round.plus(pause).toMillis());
      pause = RabbitPublishingSession.lingerTime(drafts, round);
    }

    assertThat(pause).isEqualTo(Duration.ofMillis(3));
  }

  @Test
  void shouldCapPauseForSlowBroker() {
    assertThat(RabbitPublishingSession.lingerTime(5000, Duration.ofSeconds(1)))
        .isEqualTo(Duration.ofMillis(50));
  }
}
