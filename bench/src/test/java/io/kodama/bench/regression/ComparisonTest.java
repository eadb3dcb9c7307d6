package io.kodama.bench.regression;

import static io.kodama.bench.regression.Measurement.Kind.CPU_TIME;
import static io.kodama.bench.regression.Measurement.Kind.LATENCY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ComparisonTest {

  private final Comparison comparison = new Comparison();

  /** Adds one round for each ratio, on a machine that becomes twice as slow in every round. */
  private void add(String label, Measurement.Kind kind, double... ratios) {
    double baseline = 100;
    for (double ratio : ratios) {
      comparison.addRound(
          List.of(new Measurement(label, kind, baseline)),
          List.of(new Measurement(label, kind, baseline * ratio)));
      baseline *= 2;
    }
  }

  @Test
  void shouldIgnoreSpeedChangesBetweenRounds() {
    add("message", CPU_TIME, 1.01, 1.02, 1.03);

    assertThat(comparison.verdict()).isEqualTo(Verdict.WITHIN);
    assertThat(comparison.toText().lines().toList().getLast())
        .isEqualToNormalizingWhitespace(
            "message 200 204 1.020 0.995 to 1.045 1.010 to 1.030 within");
  }

  @Test
  void shouldReportWorstVerdict() {
    add("message", CPU_TIME, 0.8, 0.8, 0.8);
    add("action", CPU_TIME, 0.8, 1.0, 1.2);
    assertThat(comparison.verdict()).isEqualTo(Verdict.INCONCLUSIVE);

    add("other", CPU_TIME, 1.2, 1.21, 1.22);
    assertThat(comparison.verdict()).isEqualTo(Verdict.EXCEEDED);
  }

  @Test
  void shouldCountLatencyOnlyIfExceeded() {
    add("message", CPU_TIME, 1, 1, 1);
    add("p95", LATENCY, 0.5, 1, 2);
    assertThat(comparison.verdict()).isEqualTo(Verdict.WITHIN);

    add("p50", LATENCY, 2, 2.1, 2.2);
    assertThat(comparison.verdict()).isEqualTo(Verdict.EXCEEDED);
  }

  @Test
  void shouldBeInconclusiveWithFewerThanTwoRounds() {
    assertThat(comparison.verdict()).isEqualTo(Verdict.INCONCLUSIVE);

    add("message", CPU_TIME, 3);
    assertThat(comparison.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(comparison.toText()).doesNotContain("Infinity");
  }
}
