package io.kodama.bench.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.target.MachineInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The complete result of a run.
 *
 * @param held whether reconciliation passed and no other problem occurred
 * @param startedAt the start time in RFC 3339 format
 * @param notes information needed to interpret the metrics
 */
public record BenchmarkResult(
    String scenario,
    String target,
    String command,
    String startedAt,
    boolean held,
    MachineInfo machine,
    List<ResultMetric> figures,
    List<ReportTable> tables,
    List<Chart> charts,
    Reconciliation reconciliation,
    List<String> notes) {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .build();

  public BenchmarkResult {
    figures = List.copyOf(figures);
    tables = List.copyOf(tables);
    charts = List.copyOf(charts);
    notes = List.copyOf(notes);
  }

  public Optional<ResultMetric> findMetric(String name) {
    return figures.stream().filter(metric -> metric.name().equals(name)).findFirst();
  }

  /** Returns a one-line summary. */
  public String summary() {
    StringBuilder line = new StringBuilder(scenario).append(' ').append(target).append(':');
    figures.forEach(
        f -> line.append(' ').append(f.label()).append(' ').append(f.format()).append(','));
    return line.append(reconciliation.passed() ? " nothing lost" : " NOT RECONCILED")
        .append(held || !reconciliation.passed() ? "" : ", but the scenario failed: see the report")
        .append(machine.quiet() ? "" : ", on a loaded machine")
        .toString();
  }

  public String toJson() {
    try {
      return JSON.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Failed to serialize the result", e);
    }
  }

  /** Reads a result from {@code result.json} or from the directory that contains it. */
  public static BenchmarkResult read(Path path) throws IOException {
    Path file = Files.isDirectory(path) ? path.resolve("result.json") : path;
    return JSON.readValue(file.toFile(), BenchmarkResult.class);
  }

  /**
   * Writes {@code result.json}, {@code report.html} and a PNG image of each chart.
   *
   * @return the reason if the images could not be rendered, such as a JDK without fonts; otherwise
   *     empty
   */
  public Optional<String> write(Path folder) throws IOException {
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("result.json"), toJson() + "\n");
    Files.writeString(folder.resolve("report.html"), new HtmlReport(this).render());
    try {
      PngChart.write(charts, folder);
      return Optional.empty();
    } catch (LinkageError | InternalError e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
