package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the storm scenario, which kills the server. */
@Tag("long")
class StormScenarioIT {

  @TempDir static Path folder;

  @Test
  void shouldReconnectWithoutLossAfterServerIsKilled() throws Exception {
    BenchmarkResult result =
        BenchRunner.run(folder, BenchRunner.EMBEDDED, "storm", "--users", "40", "--seconds", "4");

    assertThat(metric(result, "lost")).isEqualTo(40);
    assertThat(metric(result, "resumed_all")).isPositive();
  }
}
