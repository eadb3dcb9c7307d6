package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StandbyLagTest {

  private final AtomicLong nanos = new AtomicLong();
  private final StandbyLag lag = new StandbyLag(nanos::get);

  private void advance(int seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void shouldBeAgeOfOldestUnreplayedWrite() {
    lag.recordReplayedPosition(0);
    lag.recordPrimaryPosition(100);
    advance(1);
    lag.recordPrimaryPosition(200);
    advance(1);
    assertThat(lag.seconds()).isEqualTo(2);

    lag.recordReplayedPosition(150);
    assertThat(lag.seconds()).isEqualTo(1);

    lag.recordReplayedPosition(200);
    assertThat(lag.seconds()).isZero();
  }

  @Test
  void shouldNotGrowWhileNothingIsWritten() {
    lag.recordPrimaryPosition(100);
    lag.recordReplayedPosition(100);
    advance(5);
    lag.recordPrimaryPosition(100);
    advance(5);

    assertThat(lag.seconds()).isZero();
  }

  @Test
  void shouldBeNanUntilStandbyReports() {
    lag.recordPrimaryPosition(100);
    advance(600);
    assertThat(lag.seconds()).isNaN();

    lag.recordReplayedPosition(50);
    assertThat(lag.seconds()).isEqualTo(600);
  }
}
