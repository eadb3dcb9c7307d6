package io.kodama.bench.regression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class RatioTest {

  @Test
  void shouldCancelDoublingAgainstHalving() {
    assertThat(Ratio.of(List.of(2.0, 0.5)).mean()).isCloseTo(1, within(1e-12));
  }

  @Test
  void shouldComputeConfidenceIntervalOnLogarithms() {
    // The logarithms have mean 0.1 and standard deviation 0.1: 0.1 ± 4.303 × 0.1 / √3.
    Ratio ratio = Ratio.of(List.of(1.0, Math.exp(0.1), Math.exp(0.2)));

    assertThat(ratio.mean()).isCloseTo(1.1052, within(1e-4));
    assertThat(ratio.low()).isCloseTo(0.8621, within(1e-4));
    assertThat(ratio.high()).isCloseTo(1.4168, within(1e-4));
  }

  @Test
  void shouldNotBoundSingleRound() {
    assertThat(Ratio.of(List.of(1.0))).isEqualTo(new Ratio(1, 0, Double.POSITIVE_INFINITY));
  }

  @ParameterizedTest
  @CsvSource({"1, 12.706", "5, 2.571", "10, 2.228", "11, 2.201", "30, 2.042", "120, 1.980"})
  void shouldMatchStudentsDistribution(int degreesOfFreedom, double quantile) {
    assertThat(Ratio.tQuantile(degreesOfFreedom)).isCloseTo(quantile, within(quantile / 1000));
  }
}
