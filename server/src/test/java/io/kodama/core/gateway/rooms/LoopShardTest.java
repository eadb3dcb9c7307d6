package io.kodama.core.gateway.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoopShardTest {

  private static Duration pause(Duration took, int sockets) {
    return Duration.ofNanos(LoopShard.pauseNanos(took.toNanos(), sockets));
  }

  @Test
  void shouldScaleWritePauseWithWriteTime() {
    assertThat(pause(Duration.ofNanos(10_000), 1)).isEqualTo(Duration.ofNanos(70_000));
    assertThat(pause(Duration.ofMillis(2), 200)).isEqualTo(Duration.ofMillis(14));
  }

  @Test
  void shouldCountWriteTimeTowardsMaxDelay() {
    assertThat(pause(Duration.ofMillis(10), 2_000)).isEqualTo(Duration.ofMillis(30));
    assertThat(pause(Duration.ofMillis(50), 10_000)).isZero();
  }

  @Test
  void shouldNotPauseLongWhenWriteWasPreempted() {
    assertThat(pause(Duration.ofMillis(5), 1)).isLessThan(Duration.ofMillis(1));
  }
}
