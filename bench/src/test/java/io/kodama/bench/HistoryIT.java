package io.kodama.bench;

import static io.kodama.bench.BenchRun.figure;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history scenario, which bulk-loads the server's database. */
@Tag("system")
class HistoryIT {

  @TempDir static Path folder;

  @Test
  void shouldReadPagesOutOfALongPast() throws Exception {
    Result result =
        BenchRun.run(folder, BenchRun.EMBEDDED, "history", "--messages", "20005", "--seconds", "1");

    assertThat(figure(result, "room")).isEqualTo(2001);
    assertThat(figure(result, "random_p99")).isPositive();
    assertThat(figure(result, "newest_p99")).isPositive();
    assertThat(figure(result, "changed_p99")).isPositive();
    assertThat(result.reconciliation().history()).isGreaterThan(50);
  }
}
