package io.kodama.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.target.MachineInfo;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

@Tag("system")
class HtmlReportTest {

  private static BenchmarkResult result(boolean passed, double load, double value) {
    List<String> problems = passed ? List.of() : List.of("1 messages without an ack");
    return new BenchmarkResult(
        "latency",
        "embedded",
        "./kodama bench latency",
        "2026-01-01T00:00:00Z",
        passed,
        new MachineInfo("cpu <&>", 2, "Linux", "JVM", "-Xmx1g", load, load < 0.5, "abc"),
        List.of(
            ResultMetric.minimized("p99", "p99", value, "ms"),
            ResultMetric.maximized("rate", "rate", 5, "/s")),
        List.of(new ReportTable("T", List.of("a"), List.of(List.of("b")))),
        List.of(
            new Chart("log", "x", "y", true, List.of(series(0.3, 40, 1500))),
            new Chart("even", "x", "y", false, List.of(series(0, 5, 7))),
            new Chart("nothing", "x", "y", true, List.of(series()))),
        new Reconciliation(3, 3, 3, 6, 6, Map.of(), Map.of(), problems),
        List.of("note"));
  }

  private static Series series(double... ys) {
    Point[] points = new Point[ys.length];
    for (int i = 0; i < ys.length; i++) {
      points[i] = new Point(i, ys[i]);
    }
    return new Series("p", List.of(points));
  }

  @Test
  void shouldRenderChartsAsWellFormedSvg() throws Exception {
    for (Chart chart : result(true, 0, 1).charts()) {
      String svg = new SvgChart(chart).render();
      javax.xml.parsers.DocumentBuilderFactory.newInstance()
          .newDocumentBuilder()
          .parse(new InputSource(new StringReader(svg)));
      assertThat(svg).doesNotContain("NaN").doesNotContain("Infinity");
    }
  }

  /** Clipped content would leave non-white pixels on the border. */
  @Test
  void shouldRenderPngChartsWithoutClipping() {
    List<Chart> charts = new java.util.ArrayList<>(result(true, 0, 1).charts());
    charts.add(
        new Chart("big", "seconds", "messages", false, List.of(series(0, 2_345_678), series(5))));
    for (Chart chart : charts) {
      BufferedImage image = PngChart.render(chart);
      int right = image.getWidth() - 1;
      int bottom = image.getHeight() - 1;
      assertThat(IntStream.rangeClosed(0, bottom).map(y -> image.getRGB(0, y)))
          .containsOnly(0xFFFFFFFF);
      assertThat(IntStream.rangeClosed(0, bottom).map(y -> image.getRGB(right, y)))
          .containsOnly(0xFFFFFFFF);
      assertThat(IntStream.rangeClosed(0, right).map(x -> image.getRGB(x, 0)))
          .containsOnly(0xFFFFFFFF);
      assertThat(IntStream.rangeClosed(0, right).map(x -> image.getRGB(x, bottom)))
          .containsOnly(0xFFFFFFFF);
      assertThat(IntStream.range(0, right).map(x -> image.getRGB(x, image.getHeight() / 2)))
          .as("the chart itself")
          .anyMatch(colour -> colour != 0xFFFFFFFF);
    }
  }

  @Test
  void shouldNotReferenceExternalResources() {
    String page = new HtmlReport(result(true, 0, 1)).render();

    assertThat(page)
        .doesNotContain("http:")
        .doesNotContain("https:")
        .doesNotContain("<script")
        .doesNotContain("src=")
        .contains("cpu &lt;&amp;&gt;")
        .contains("Reconciled:");
  }

  @Test
  void shouldWarnWhenResultIsUnreliable() {
    assertThat(new HtmlReport(result(false, 0, 1)).render())
        .contains("Not reconciled")
        .contains("1 messages without an ack");
    assertThat(new HtmlReport(result(true, 9, 1)).render()).contains("loaded machine");
    assertThat(result(true, 9, 1).summary()).endsWith("nothing lost, on a loaded machine");
    assertThat(result(false, 0, 1).summary()).endsWith("NOT RECONCILED");
  }

  @Test
  void shouldRoundTripResult(@TempDir Path folder) throws IOException {
    BenchmarkResult written = result(true, 0, 1.5);
    assertThat(written.write(folder)).isEmpty();

    assertThat(BenchmarkResult.read(folder)).isEqualTo(written);
    assertThat(folder.resolve("log.png")).isNotEmptyFile();
    assertThat(BenchmarkResult.read(folder.resolve("result.json"))).isEqualTo(written);
  }

  @Test
  void shouldMarkBetterResultInComparison() {
    String text = new ResultComparison(result(true, 0, 10), result(true, 0, 5)).toText();

    assertThat(text.lines().filter(line -> line.startsWith("p99")))
        .singleElement()
        .asString()
        .contains("0.50")
        .endsWith("better");
  }
}
