package io.kodama.bench.workday;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that short phases get the same mix. */
class EvenMixTest {
  @Test
  void shouldPostToLargestRoomsEquallyOftenInEveryPhase() {
    EvenMix mix = new EvenMix(0);
    for (int phase = 0; phase < 100; phase++) {
      int large = 0;
      for (int action = 0; action < 3000; action++) {
        if (mix.nextAction() == Action.POST && mix.nextPostSlot() <= 2) {
          large++;
        }
      }
      assertThat(large).isBetween(14, 18);
    }
  }
}
