package io.kodama.core.ingest.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PublishingSessionTest {

  private static final Duration TOOK = Duration.ofMillis(4);

  @Test
  void shouldNotKeepTheNextRoundWaitingAfterASingleDraft() {
    assertThat(PublishingSession.pause(1, TOOK)).isZero();
  }

  @Test
  void shouldGatherForAMomentAfterAFewDrafts() {
    assertThat(PublishingSession.pause(2, TOOK)).isEqualTo(Duration.ofMillis(3));
    assertThat(PublishingSession.pause(7, TOOK)).isEqualTo(Duration.ofMillis(3));
  }

  @Test
  void shouldGatherTheLongerTheMoreThereWas() {
    assertThat(PublishingSession.pause(8, TOOK)).isEqualTo(TOOK);
    assertThat(PublishingSession.pause(16, TOOK)).isEqualTo(TOOK.multipliedBy(2));
    assertThat(PublishingSession.pause(5000, TOOK)).isEqualTo(TOOK.multipliedBy(3));
  }

  @Test
  void shouldNotWaitLongForASlowBroker() {
    assertThat(PublishingSession.pause(5000, Duration.ofSeconds(1)))
        .isEqualTo(Duration.ofMillis(50));
  }
}
