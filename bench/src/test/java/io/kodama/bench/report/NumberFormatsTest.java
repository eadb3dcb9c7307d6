package io.kodama.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class NumberFormatsTest {

  @Test
  void shouldRoundEstimatesToTwoDigits() {
    assertThat(DoubleStream.of(0.1849, 8.48, 9.96, 43.6, 520_163).mapToObj(NumberFormats::estimate))
        .containsExactly("0.18", "8.5", "10", "44", "520,000");
    assertThat(NumberFormats.estimate(Double.NaN)).isEqualTo("–");
  }

  @Test
  void shouldRoundPublishedThroughputsDown() {
    assertThat(ResultMetric.maximized("rate", "", 21_870, "/s").formatForPublication())
        .isEqualTo("21,000 /s");
    assertThat(ResultMetric.minimized("p99", "", 46.6, "ms").formatForPublication())
        .isEqualTo("47 ms");
    assertThat(ResultMetric.minimized("errors", "", 0, "").formatForPublication()).isEqualTo("0");
  }
}
