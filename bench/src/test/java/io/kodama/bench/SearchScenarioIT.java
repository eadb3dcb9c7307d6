package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search scenario on bulk-loaded history. */
@Tag("long")
class SearchScenarioIT {

  @TempDir static Path folder;

  @Test
  void shouldFindOldAndNewMessages() throws Exception {
    BenchmarkResult result =
        BenchRunner.run(
            folder,
            BenchRunner.EMBEDDED,
            "search",
            "--messages",
            "20000",
            "--seconds",
            "1",
            "--rates",
            "50",
            "--users",
            "10");

    assertThat(metric(result, "build")).isPositive();
    assertThat(metric(result, "common_words_p99")).isPositive();
    assertThat(metric(result, "found_p50")).isPositive();
  }
}
