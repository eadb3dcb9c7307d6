package io.kodama.bench;

import static io.kodama.bench.BenchRun.figure;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search scenario on bulk-loaded history. */
@Tag("system")
class SearchIT {

  @TempDir static Path folder;

  @Test
  void shouldFindWordsOutOfALongPastAndNewOnes() throws Exception {
    Result result =
        BenchRun.run(
            folder,
            BenchRun.EMBEDDED,
            "search",
            "--messages",
            "20000",
            "--seconds",
            "1",
            "--rates",
            "50",
            "--users",
            "10");

    assertThat(figure(result, "build")).isPositive();
    assertThat(figure(result, "common_words_p99")).isPositive();
    assertThat(figure(result, "found_p50")).isPositive();
  }
}
