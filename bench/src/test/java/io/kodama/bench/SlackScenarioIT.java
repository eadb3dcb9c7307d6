package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a short run of the slack scenario. */
@Tag("long")
class SlackScenarioIT {

  @Test
  void shouldFindEveryPostedMessageInHistory(@TempDir Path folder) throws Exception {
    BenchmarkResult result =
        BenchRunner.run(folder, BenchRunner.EMBEDDED, "slack", "--seconds", "1");

    assertThat(metric(result, "concurrent_rate")).isPositive();
    assertThat(metric(result, "sequential_rate")).isPositive();
    assertThat(result.reconciliation().history()).isEqualTo(result.reconciliation().sent());
  }
}
