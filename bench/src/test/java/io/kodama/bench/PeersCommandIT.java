package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.target.ServerUnderTest;
import io.kodama.local.ServerProgram;
import io.kodama.testing.TestSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every row of the comparison with Kodama's driver, which needs no other product. */
@Tag("long")
class PeersCommandIT {

  @Test
  void shouldMeasureEveryRow(@TempDir Path folder) throws Exception {
    ServerProgram program = ServerProgram.jar(BenchRunner.JAR);
    try (var target =
        ServerUnderTest.embedded(folder.resolve("server"), program, TestSettings.with(Map.of()))) {
      target.start();
      Path pidFile =
          Files.writeString(
              folder.resolve("pid"), target.servers().getFirst().pid().orElseThrow() + "\n");
      Path restarted = folder.resolve("restarted");
      Path servers =
          Files.writeString(
              folder.resolve("servers.json"),
              """
              [{"product": "kodama", "version": "test", "url": "%s", "secret": "%s",
                "pid_files": ["%s"], "restart": ["touch", "%s"]}]
              """
                  .formatted(target.apiUri(), target.apiKey(), pidFile, restarted));

      BenchmarkResult result =
          BenchRunner.run(
              folder,
              List.of(servers.toString()),
              "peers",
              "--repeats=1",
              "--clients=20",
              "--users=4",
              "--messages=500",
              "--max-rate=20",
              "--seconds=1",
              "--warm-up=0",
              "--settle=0");

      assertThat(List.of("history", "search", "messages", "small-rooms", "large-room"))
          .allSatisfy(row -> assertThat(metric(result, row)).isPositive().isFinite());
      assertThat(metric(result, "reconnects")).isNotNegative();
      assertThat(metric(result, "memory")).isFinite();
      assertThat(restarted).exists();
      assertThat(result.toJson())
          .contains("Kodama test", "Bare write loop")
          .doesNotContain(target.apiKey());
    }
  }
}
