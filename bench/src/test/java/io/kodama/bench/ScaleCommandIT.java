package io.kodama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scale-out benchmark briefly, without the part that needs cgroups. */
@Tag("long")
@Tag("cluster")
@Requires({Program.REDIS, Program.RABBITMQ, Program.NGINX, Program.POSTGRESQL})
class ScaleCommandIT {
  @Test
  void shouldResizeClusterAndPredictWithoutLosingPosts(@TempDir Path folder) throws IOException {
    BenchmarkResult result =
        BenchRunner.run(
            folder,
            List.of("--server-jar", BenchRunner.JAR.toString()),
            "scale",
            "--parts=workers,apis,users,check,gateways",
            "--counts=1,2",
            "--check=2,1,2",
            "--users=250",
            "--warm-up=0",
            "--settle=0",
            "--seconds=3",
            "--idle=1");

    assertThat(BenchRunner.metric(result, "prediction_error")).isFinite();
    assertThat(result.reconciliation().copiesDelivered()).isPositive();
    assertThat(result.charts()).isNotEmpty().allMatch(chart -> chart.series().size() == 3);
  }
}
