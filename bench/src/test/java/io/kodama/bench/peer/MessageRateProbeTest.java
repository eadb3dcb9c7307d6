package io.kodama.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageRateProbeTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3, 12, 95, 1000, 48_000})
  void shouldFindCapacityFromAboveAndBelow(int capacity) {
    assertThat(MessageRateProbe.highestRate(1000, 1_000_000, rate -> rate <= capacity))
        .isBetween((int) (capacity / 1.07), capacity);
  }

  @Test
  void shouldStopAtTheMaximum() {
    assertThat(MessageRateProbe.highestRate(10, 50, _ -> true)).isEqualTo(50);
  }
}
