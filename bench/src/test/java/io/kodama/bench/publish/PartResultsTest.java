package io.kodama.bench.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.MachineInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartResultsTest {
  private static final PublishedPart BURST =
      new PublishedPart(
          "burst", "Burst", "burst --users 9", "burst", "drain", List.of("Queue", "Costs"));
  private static final PublishedPart IDLE =
      new PublishedPart("idle", "Idle", "idle", "idle", "memory", List.of("Heap"));

  @TempDir Path folder;
  private PartResults results;

  @BeforeEach
  void completeBurst() throws IOException {
    results = new PartResults(folder, "commit A");
    store(BURST, true, 7.46);
    results.accept(BURST);
  }

  private void store(PublishedPart part, boolean held, double value) throws IOException {
    List<Chart.Series> series = List.of(new Chart.Series("a<b", List.of(new Chart.Point(1, 2))));
    BenchmarkResult result =
        new BenchmarkResult(
            "burst",
            "embedded",
            "",
            "",
            held,
            new MachineInfo("cpu", 2, "Linux", "JVM", "", 0, true, ""),
            List.of(
                ResultMetric.minimized("drain", "drained in", value, "s"),
                ResultMetric.minimized("other", "Unpublished", 1, "")),
            List.of(new ReportTable("Costs", List.of("a", "b"), List.of(List.of("1", "2")))),
            List.of(
                new Chart("Queue", "x", "y", false, series),
                new Chart("Unpublished", "x", "y", false, series)),
            new Reconciliation(0, 0, 0, 0, 0, Map.of(), Map.of(), List.of()),
            List.of());
    Files.writeString(results.reset(part).resolve("result.json"), result.toJson());
  }

  @Test
  void shouldResumeOnlyWithSameConditionsAndArguments() throws IOException {
    assertThat(new PartResults(folder, "commit A").has(BURST)).isTrue();
    assertThat(new PartResults(folder, "commit B").has(BURST)).isFalse();
    assertThat(results.has(BURST.smoke())).isFalse();
  }

  @Test
  void shouldIgnoreResultOfInterruptedRun() throws IOException {
    store(BURST, true, 1);

    assertThat(results.has(BURST)).isFalse();
  }

  @Test
  void shouldRejectFailedPartAndKeepOthers() throws IOException {
    store(IDLE, false, 1);

    assertThatThrownBy(() -> results.accept(IDLE)).hasMessageContaining("failed");
    assertThat(results.has(IDLE)).isFalse();
    assertThat(results.has(BURST)).isTrue();
  }

  @Test
  void shouldRejectResultWithoutPublishedFigure() throws IOException {
    store(IDLE, true, 1);
    store(BURST, true, Double.NaN);

    assertThatThrownBy(() -> results.accept(IDLE)).hasMessageContaining("[memory, Heap]");
    assertThatThrownBy(() -> results.accept(BURST)).hasMessageContaining("[drain]");
  }

  @Test
  void shouldReplacePageAndCharts() throws Exception {
    Path charts = Files.createDirectory(folder.resolve(ResultsPage.CHARTS));
    Path stale = Files.createFile(charts.resolve("stale.svg"));

    Path page = results.page(List.of(BURST, IDLE)).write(folder);

    assertThat(Files.readString(page))
        .containsOnlyOnce("commit A")
        .contains(
            "| Burst | drained in: **7.5 s** | `burst --users 9` |\n| Idle | Not measured |",
            "![Queue](benchmark-charts/burst-1.svg)",
            "| a | b |\n|---|---|\n| 1 | 2 |")
        .doesNotContain("Unpublished");
    assertThat(stale).doesNotExist();
    var svg =
        DocumentBuilderFactory.newNSInstance()
            .newDocumentBuilder()
            .parse(charts.resolve("burst-1.svg").toFile());
    assertThat(svg.getDocumentElement().getNamespaceURI()).isEqualTo("http://www.w3.org/2000/svg");
  }
}
