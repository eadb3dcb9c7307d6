package io.kodama.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LatencyTest {

  private static final long MILLI = 1_000_000;

  private static Latency of(Map<Long, Long> buckets) {
    return new Latency(new TreeMap<>(buckets));
  }

  @Test
  void shouldFindAPercentileWithinItsBucket() {
    Latency latency = of(Map.of(2 * MILLI, 50L, 4 * MILLI, 50L));

    assertThat(latency.percentileMillis(0.25)).isCloseTo(1.5, within(0.01));
    assertThat(latency.percentileMillis(0.50)).isCloseTo(2.0, within(0.01));
    assertThat(latency.percentileMillis(0.75)).isCloseTo(3.0, within(0.01));
    assertThat(latency.percentileMillis(1.00)).isCloseTo(4.0, within(0.01));
    assertThat(Latency.NONE.percentileMillis(0.99)).isZero();
  }

  @Test
  void shouldAddUpAndTakeApart() {
    Latency one = of(Map.of(2 * MILLI, 5L));
    Latency both = one.plus(of(Map.of(2 * MILLI, 1L, 8 * MILLI, 2L)));

    assertThat(both.count()).isEqualTo(8);
    assertThat(both.since(one)).isEqualTo(of(Map.of(2 * MILLI, 1L, 8 * MILLI, 2L)));
    assertThat(both.since(both)).isEqualTo(Latency.NONE);
  }

  @Test
  void shouldBeReadFromTheMetricsAsTheyWereRecorded() {
    try (Metrics metrics = new Metrics()) {
      metrics.committed(10, 8, 2, Duration.ofMillis(3));
      for (int i = 1; i <= 100; i++) {
        metrics.ackToCommit(Duration.ofMillis(i));
      }
      Reading before = metrics.read();
      metrics.accepted(Duration.ofMillis(1));
      metrics.refused(Metrics.RefusedFor.BUSY);
      Reading after = metrics.read();

      assertThat(before.stored()).isEqualTo(8);
      assertThat(before.batches()).isEqualTo(new Reading.Share(1, 10));
      assertThat(before.ackToCommit().count()).isEqualTo(100);
      assertThat(before.ackToCommit().percentileMillis(0.5)).isCloseTo(50, within(10.0));
      Reading interval = after.since(before);
      assertThat(interval.accepted()).isEqualTo(1);
      assertThat(interval.stored()).isZero();
      assertThat(interval.refused()).isEqualTo(Map.of("busy", 1L));
      assertThat(interval.ingestToAck().count()).isEqualTo(1);
      assertThat(interval.plus(before)).isEqualTo(after);
    }
  }
}
