package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the smoke size of the published benchmarks that need no cluster. */
@Tag("long")
class PublishCommandIT {

  @Test
  void shouldAddPartsOfSeveralRunsToOnePage(@TempDir Path folder) throws IOException {
    publish(folder, "idle,latency,connections,workday");
    publish(folder, "capacity,fanout,history,search,slack");

    assertThat(Files.readAllLines(folder.resolve("benchmark-results.md")))
        .anyMatch(line -> line.contains("Smoke test"))
        .filteredOn(line -> line.startsWith("|") && line.contains(", embedded"))
        .isNotEmpty()
        .noneMatch(line -> line.contains("Not measured"));
    assertThat(folder.resolve("benchmark-charts/connections-1.svg")).isNotEmptyFile();
  }

  private static void publish(Path folder, String parts) throws IOException {
    Process tool =
        BenchRunner.start(
            folder, List.of("publish", "--smoke", "--out=" + folder, "--parts=" + parts));
    try {
      assertThat(tool.onExit()).succeedsWithin(Duration.ofMinutes(10));
      assertThat(tool.exitValue())
          .as("%s", Files.readString(folder.resolve("output.txt")))
          .isZero();
    } finally {
      BenchRunner.kill(tool);
    }
  }
}
