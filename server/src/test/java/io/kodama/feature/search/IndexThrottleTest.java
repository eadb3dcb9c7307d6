package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IndexThrottleTest {

  private static final long WORK_NANOS = Duration.ofMillis(10).toNanos();

  private final AtomicBoolean searchWaiting = new AtomicBoolean();
  private final AtomicLong nanos = new AtomicLong();

  /** Returns the pause after 10 ms of work, in milliseconds. */
  private double pauseMillis(IndexThrottle throttle) {
    long began = nanos.get();
    throttle.pauseAfterWork(WORK_NANOS, searchWaiting::get);
    return (nanos.get() - began) / 1e6;
  }

  @Test
  void shouldPauseBrieflyWhenLoadIsLow() {
    IndexThrottle throttle = new IndexThrottle(() -> 0.3, nanos::get, nanos::addAndGet);
    pauseMillis(throttle); // Samples the load.

    assertThat(pauseMillis(throttle)).isLessThan(50);
  }

  @Test
  void shouldMeasureOncePerIntervalWhileBusy() {
    AtomicLong readings = new AtomicLong();
    var throttle =
        new IndexThrottle(
            () -> readings.incrementAndGet() <= 2 ? 0.9 : 0.1, nanos::get, nanos::addAndGet);
    searchWaiting.set(true);
    for (int i = 0; i < 10; i++) {
      assertThat(pauseMillis(throttle)).isPositive();
    }
    assertThat(readings).hasValue(2);

    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
    pauseMillis(throttle);
    assertThat(throttle.isBusy()).isFalse();
  }

  @Test
  void shouldLimitThePauseAfterLongWork() {
    IndexThrottle throttle = new IndexThrottle(() -> 0.9, nanos::get, nanos::addAndGet);
    pauseMillis(throttle);

    for (boolean isPrioritized : new boolean[] {false, true}) {
      long began = nanos.get();
      throttle.pauseAfterWork(Duration.ofMinutes(1).toNanos(), () -> isPrioritized);
      assertThat(Duration.ofNanos(nanos.get() - began))
          .isEqualTo(
              isPrioritized
                  ? IndexThrottle.MAX_PRIORITY_PAUSE
                  : IndexThrottle.MAX_BACKGROUND_PAUSE);
    }
  }

  @Test
  void shouldPauseLongWhenLoadIsHigh() {
    IndexThrottle throttle = new IndexThrottle(() -> 0.9, nanos::get, nanos::addAndGet);
    pauseMillis(throttle);

    assertThat(pauseMillis(throttle)).isGreaterThan(900);
    searchWaiting.set(true);
    assertThat(pauseMillis(throttle)).isBetween(40.0, 800.0);
  }
}
