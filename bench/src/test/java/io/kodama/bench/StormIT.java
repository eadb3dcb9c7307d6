package io.kodama.bench;

import static io.kodama.bench.BenchRun.figure;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the storm scenario, which kills the server. */
@Tag("system")
class StormIT {

  @TempDir static Path folder;

  @Test
  void shouldComeBackFromAKillWithNothingMissed() throws Exception {
    Result result =
        BenchRun.run(folder, BenchRun.EMBEDDED, "storm", "--users", "40", "--seconds", "4");

    assertThat(figure(result, "lost")).isEqualTo(40);
    assertThat(figure(result, "resumed_all")).isPositive();
  }
}
