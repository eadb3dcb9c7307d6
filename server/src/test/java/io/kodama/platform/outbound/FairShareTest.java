package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FairShareTest {

  private final FairShareLimiter<String> share = new FairShareLimiter<>(8, 3);

  private int takeAll(String key) {
    int taken = 0;
    while (share.tryAcquire(key)) {
      taken++;
    }
    return taken;
  }

  @Test
  void shouldKeepHalfOfThePermitsForKeysThatHoldNone() {
    assertThat(takeAll("a")).isEqualTo(3);
    for (String key : new String[] {"b", "c", "d", "e", "f"}) {
      assertThat(takeAll(key)).as(key).isEqualTo(1);
    }

    assertThat(takeAll("g")).isZero();
    share.release("a");
    assertThat(takeAll("a")).isZero();
    assertThat(takeAll("g")).isEqualTo(1);
  }

  @Test
  void shouldListSaturatedKeys() {
    takeAll("a");
    assertThat(share.saturated()).containsExactly("a");

    share.release("a");
    assertThat(share.saturated()).isEmpty();
    share.release("a");
    share.release("a");
    assertThat(share.isIdle()).isTrue();
  }
}
