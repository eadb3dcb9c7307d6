package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history scenario, which bulk-loads the server's database. */
@Tag("long")
class HistoryScenarioIT {

  @TempDir static Path folder;

  @Test
  void shouldReadPagesFromLargeHistory() throws Exception {
    BenchmarkResult result =
        BenchRunner.run(
            folder, BenchRunner.EMBEDDED, "history", "--messages", "20005", "--seconds", "1");

    assertThat(metric(result, "room")).isEqualTo(2001);
    assertThat(metric(result, "random_p99")).isPositive();
    assertThat(metric(result, "newest_p99")).isPositive();
    assertThat(metric(result, "changed_p99")).isPositive();
    assertThat(result.reconciliation().history()).isGreaterThan(50);
  }
}
