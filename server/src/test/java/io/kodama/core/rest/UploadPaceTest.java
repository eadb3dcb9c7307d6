package io.kodama.core.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UploadPaceTest {
  private final UploadPace pace = new UploadPace();

  private Duration timeoutAfterAnHourAt(int bytesPerSecond) {
    for (int second = 0; second < 3_600; second++) {
      pace.waited(Duration.ofSeconds(1).toNanos());
      pace.received(bytesPerSecond);
    }
    return pace.timeout();
  }

  @Test
  void shouldKeepWaitingForASlowButSteadySender() {
    assertThat(timeoutAfterAnHourAt(1_000)).isEqualTo(UploadPace.IDLE_TIMEOUT);
  }

  @Test
  void shouldEndATrickleEvenAfterAFastStart() {
    pace.received(100 << 20);

    assertThat(timeoutAfterAnHourAt(100)).isZero();
  }
}
