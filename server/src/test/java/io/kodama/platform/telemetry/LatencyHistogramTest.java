package io.kodama.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LatencyHistogramTest {

  private static final long MILLI = 1_000_000;

  private static LatencyHistogram of(Map<Long, Long> buckets) {
    return new LatencyHistogram(new TreeMap<>(buckets));
  }

  @Test
  void shouldInterpolatePercentileWithinBucket() {
    LatencyHistogram latency = of(Map.of(2 * MILLI, 50L, 4 * MILLI, 50L));

    assertThat(latency.percentileMillis(0.25)).isCloseTo(1.5, within(0.01));
    assertThat(latency.percentileMillis(0.50)).isCloseTo(2.0, within(0.01));
    assertThat(latency.percentileMillis(0.75)).isCloseTo(3.0, within(0.01));
    assertThat(latency.percentileMillis(1.00)).isCloseTo(4.0, within(0.01));
    assertThat(LatencyHistogram.NONE.percentileMillis(0.99)).isZero();
  }

  @Test
  void shouldAddAndSubtractHistograms() {
    LatencyHistogram one = of(Map.of(2 * MILLI, 5L));
    LatencyHistogram both = one.plus(of(Map.of(2 * MILLI, 1L, 8 * MILLI, 2L)));

    assertThat(both.count()).isEqualTo(8);
    assertThat(both.since(one)).isEqualTo(of(Map.of(2 * MILLI, 1L, 8 * MILLI, 2L)));
    assertThat(both.since(both)).isEqualTo(LatencyHistogram.NONE);
  }

  @Test
  void shouldReadRecordedValuesFromMetrics() {
    try (Metrics metrics = new Metrics()) {
      metrics.recordCommit(10, 8, 2, Duration.ofMillis(3));
      for (int i = 1; i <= 100; i++) {
        metrics.recordAckToCommit(Duration.ofMillis(i));
      }
      MetricsSnapshot before = metrics.snapshot();
      metrics.recordAccepted(Duration.ofMillis(1));
      metrics.recordRejected(Metrics.RejectionReason.BUSY);
      MetricsSnapshot after = metrics.snapshot();

      assertThat(before.stored()).isEqualTo(8);
      assertThat(before.batches()).isEqualTo(new MetricsSnapshot.BatchStats(1, 10));
      assertThat(before.ackToCommit().count()).isEqualTo(100);
      assertThat(before.ackToCommit().percentileMillis(0.5)).isCloseTo(50, within(10.0));
      MetricsSnapshot interval = after.since(before);
      assertThat(interval.accepted()).isEqualTo(1);
      assertThat(interval.stored()).isZero();
      assertThat(interval.refused()).isEqualTo(Map.of("busy", 1L));
      assertThat(interval.ingestToAck().count()).isEqualTo(1);
      assertThat(interval.plus(before)).isEqualTo(after);
    }
  }
}
