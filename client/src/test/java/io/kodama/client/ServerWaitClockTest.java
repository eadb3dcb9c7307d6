package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerWaitClockTest {

  private final ServerWaitClock clock = new ServerWaitClock();

  @Test
  void shouldCountOnlyTimeSpentWaiting() {
    clock.onWaiting(100);
    assertThat(clock.idleNanos(130)).isEqualTo(30);
    clock.onFrameReceived(140);
    assertThat(clock.idleNanos(500)).isZero();
    clock.onWaiting(600);
    assertThat(clock.idleNanos(625)).isEqualTo(25);
  }

  @Test
  void shouldTimeResponseFromWhenItBecameOldest() {
    ServerWaitClock.ResponseTimer timer = clock.new ResponseTimer();
    clock.onWaiting(0);
    assertThat(timer.waitedNanos(0, 50)).isZero();
    assertThat(timer.waitedNanos(1, 60)).isZero();
    assertThat(timer.waitedNanos(1, 75)).isEqualTo(15);
    clock.onFrameReceived(80);
    assertThat(timer.waitedNanos(1, 900)).isEqualTo(20); // the listener was slow
    clock.onWaiting(900);
    assertThat(timer.waitedNanos(1, 910)).isEqualTo(30);
    assertThat(timer.waitedNanos(2, 920)).isZero();
    assertThat(timer.waitedNanos(0, 930)).isZero();
  }
}
