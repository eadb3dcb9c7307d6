package io.kodama.bench;

import static io.kodama.bench.BenchRunner.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.report.BenchmarkResult;
import java.nio.file.Files;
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
    assertThat(metric(result, "close_30_words_p99")).isPositive();
    assertThat(metric(result, "found_p50")).isPositive();
  }

  @Test
  void shouldScoreLabeledSets(@TempDir Path sets) throws Exception {
    Files.writeString(
        sets.resolve("office.json"),
        """
        {"messages": ["The invoice was approved", "昼食は正午です"],
         "queries": [{"kind": "question", "text": "who approved the invoices", "answers": [0]},
                     {"kind": "question", "text": "where is the stapler", "answers": [1]},
                     {"kind": "keywords", "text": "正午 昼食", "answers": [1]}]}
        """);
    // Only its author distinguishes the first message from the ten newer ones.
    Files.writeString(
        sets.resolve("team.json"),
        """
        {"messages": ["Budget"%s], "authors": ["Mei Tanaka"%s],
         "queries": [{"kind": "question", "text": "Mei's budget", "answers": [0]}]}
        """
            .formatted(", \"Budget\"".repeat(10), ", \"Ken\"".repeat(10)));

    BenchmarkResult result =
        BenchRunner.run(folder, BenchRunner.EMBEDDED, "relevance", sets.toString());

    assertThat(metric(result, "office_question")).isEqualTo(50);
    assertThat(metric(result, "office_keywords")).isEqualTo(100);
    assertThat(metric(result, "team_question")).isEqualTo(100);
  }
}
