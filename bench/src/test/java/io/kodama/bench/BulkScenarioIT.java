package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a small run of the bulk scenario. */
@Tag("long")
class BulkScenarioIT {

  @Test
  void shouldCountEveryMessageInEachStep(@TempDir Path folder) throws Exception {
    BenchmarkResult result =
        BenchRunner.run(
            folder, BenchRunner.EMBEDDED, "bulk", "--messages", "100", "--warm-up", "0");

    assertThat(result.held()).isTrue();
    assertThat(metric(result, "searchable_restart")).isGreaterThan(metric(result, "searchable"));
    assertThat(metric(result, "restore")).isPositive();
  }
}
