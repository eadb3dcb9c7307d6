package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sweep once on its small dataset. A run fails if any call does. */
class SweepIT {

  private static final List<String> SERVER =
      BenchRunner.EMBEDDED.stream().filter(flag -> !flag.equals("--embedded")).toList();

  @Test
  @Tag("system")
  void shouldTimeSelectedOperations(@TempDir Path folder) throws Exception {
    BenchmarkResult result = sweep(folder, "GET /mentions|slack users.info|mcp list_requests");

    assertThat(result.tables().get(1).rows())
        .extracting(row -> row.get(1))
        .containsExactlyInAnyOrder("HTTP", "HTTP", "Slack API", "MCP");
  }

  @Test
  @Tag("long")
  void shouldGetTheExpectedResponseToEveryOperation(@TempDir Path folder) throws Exception {
    assertThat(metric(sweep(folder, ""), "operations")).isGreaterThan(400);
  }

  private static BenchmarkResult sweep(Path folder, String selection) throws Exception {
    return BenchRunner.run(
        folder, SERVER, "sweep", "--messages=1", "--samples=1", "--only=" + selection);
  }
}
