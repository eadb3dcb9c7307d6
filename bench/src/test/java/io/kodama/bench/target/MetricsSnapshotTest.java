package io.kodama.bench.target;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class MetricsSnapshotTest {

  private static String histogram(int upTo10, int upTo100, int all) {
    return """
        # TYPE way_seconds histogram
        way_seconds_bucket{le="0.01"} %d
        way_seconds_bucket{le="0.1"} %d
        way_seconds_bucket{le="+Inf"} %d
        way_seconds_count %d
        """
        .formatted(upTo10, upTo100, all, all);
  }

  @Test
  void shouldSumOverProcessesAndLabels() {
    MetricsSnapshot scrape =
        new MetricsSnapshot(
            List.of("queue 3.0\nrefused{reason=\"busy\"} 2\n", "queue 4.0\nrefused 1\n"));

    assertThat(scrape.value("queue")).isEqualTo(7);
    assertThat(scrape.value("refused")).isEqualTo(3);
    assertThat(scrape.value("absent")).isZero();
  }

  private static MetricsSnapshot gatewayAndWorker(int accepted, int stored, int duplicates) {
    return new MetricsSnapshot(
        List.of(
            "kodama_messages_accepted_total " + accepted,
            """
            kodama_ingest_queue_drafts 5
            kodama_messages_stored_total %d
            kodama_messages_duplicate_total %d
            """
                .formatted(stored, duplicates)));
  }

  @Test
  void shouldCountMessagesThatNoWorkerHasReceived() {
    MetricsSnapshot idle = gatewayAndWorker(100, 30, 0);

    assertThat(gatewayAndWorker(1100, 230, 50).unstoredMessagesSince(idle)).isEqualTo(750);
    assertThat(gatewayAndWorker(1100, 1031, 0).unstoredMessagesSince(idle)).isZero();
  }

  @Test
  void shouldComputeQuantilesSinceEarlierSnapshot() {
    MetricsSnapshot before = new MetricsSnapshot(List.of(histogram(100, 100, 100)));
    MetricsSnapshot after = new MetricsSnapshot(List.of(histogram(150, 199, 200)));

    assertThat(after.quantileSince(before, "way_seconds", 0.5)).isEqualTo(0.01);
    assertThat(after.quantileSince(before, "way_seconds", 0.95)).isEqualTo(0.1);
    assertThat(after.quantileSince(before, "way_seconds", 1)).isInfinite();
    assertThat(before.quantileSince(before, "way_seconds", 0.5)).isNaN();
  }
}
