package io.kodama.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PaceTest {

  private static final long WORK = Duration.ofMillis(10).toNanos();

  private final AtomicBoolean wanted = new AtomicBoolean();
  private final AtomicLong nanos = new AtomicLong();

  /** Returns the pause after 10 ms of work, in milliseconds. */
  private double rest(Pace pace) {
    long began = nanos.get();
    pace.rest(WORK, wanted::get);
    return (nanos.get() - began) / 1e6;
  }

  @Test
  void shouldWorkOnWhereOthersLeaveRoom() {
    Pace pace = new Pace(() -> 0.3, nanos::get, nanos::addAndGet);
    rest(pace); // Samples the load.

    assertThat(rest(pace)).isLessThan(50);
  }

  @Test
  void shouldHardlyWorkWhileOthersNeedTheMachine() {
    Pace pace = new Pace(() -> 0.9, nanos::get, nanos::addAndGet);
    rest(pace);

    assertThat(rest(pace)).isGreaterThan(900);
    wanted.set(true);
    assertThat(rest(pace)).isBetween(40.0, 800.0);
  }
}
