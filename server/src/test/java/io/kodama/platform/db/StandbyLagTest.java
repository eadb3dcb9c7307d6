package io.kodama.platform.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StandbyLagTest {

  private final AtomicLong nanos = new AtomicLong();
  private final StandbyLag lag = new StandbyLag(nanos::get);

  private void pass(int seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void shouldBeTheAgeOfTheFirstThingThatIsMissing() {
    lag.replayed(0);
    lag.wrote(100);
    pass(1);
    lag.wrote(200);
    pass(1);
    assertThat(lag.seconds()).isEqualTo(2);

    lag.replayed(150);
    assertThat(lag.seconds()).isEqualTo(1);

    lag.replayed(200);
    assertThat(lag.seconds()).isZero();
  }

  @Test
  void shouldNotGrowWhileNothingIsWritten() {
    lag.wrote(100);
    lag.replayed(100);
    pass(5);
    lag.wrote(100);
    pass(5);

    assertThat(lag.seconds()).isZero();
  }

  @Test
  void shouldBeNoNumberUntilThereWasAStandby() {
    lag.wrote(100);
    pass(600);
    assertThat(lag.seconds()).isNaN();

    lag.replayed(50);
    assertThat(lag.seconds()).isEqualTo(600);
  }
}
