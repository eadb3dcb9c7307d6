package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the votes scenario in a small room. */
@Tag("long")
class VotesScenarioIT {

  @TempDir static Path folder;

  @Test
  void shouldMeasureEachKindOfResponse() throws Exception {
    BenchmarkResult result =
        BenchRunner.run(folder, BenchRunner.EMBEDDED, "votes", "--seconds", "1", "--users", "10");

    assertThat(metric(result, "vote_p50")).isPositive();
    assertThat(metric(result, "confirmation_p50")).isPositive();
    assertThat(metric(result, "reaction_p50")).isPositive();
  }
}
