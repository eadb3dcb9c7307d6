package io.kodama.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class WarmUpRampTest {

  private static List<Double> rates(WarmUpRamp warmUp, double capacity) {
    List<Double> rates = new ArrayList<>();
    for (int step = 0; step < 30; step++) {
      rates.add(warmUp.rate());
      warmUp.onStepCompleted(warmUp.rate() <= capacity);
    }
    return rates;
  }

  @Test
  void shouldRampUpToTargetRate() {
    WarmUpRamp warmUp = new WarmUpRamp(10_000);

    assertThat(rates(warmUp, 50_000)).isSorted().startsWith(2_000.0).endsWith(10_000.0, 10_000.0);
    assertThat(warmUp.highestRate()).isEqualTo(10_000);
  }

  @Test
  void shouldStayNearCapacityOfSlowServer() {
    assertThat(rates(new WarmUpRamp(25_000), 4_000).subList(2, 30))
        .allSatisfy(rate -> assertThat(rate).isBetween(3_000.0, 6_000.0));
  }

  @Test
  void shouldStartAtTargetRateWhenItIsLow() {
    assertThat(rates(new WarmUpRamp(100), 4_000)).containsOnly(100.0);
  }
}
