package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LogThrottleTest {

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5);
  private final LogThrottle throttle = new LogThrottle(clock::get);

  @Test
  void shouldBeDueImmediatelyAndThenOncePerMinute() {
    assertThat(throttle.isDue()).isTrue();
    assertThat(throttle.isDue()).isFalse();

    clock.addAndGet(Duration.ofSeconds(59).toNanos());
    assertThat(throttle.isDue()).isFalse();

    clock.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(throttle.isDue()).isTrue();
  }

  @Test
  void shouldBeDueImmediatelyAfterReset() {
    assertThat(throttle.isDue()).isTrue();

    throttle.reset();

    assertThat(throttle.isDue()).isTrue();
  }
}
