package io.kodama.bench.scale;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.MachineInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Collects the sections of the report. A section whose measurements are missing is omitted. */
public final class ScaleReport {
  final List<ResultMetric> metrics = new ArrayList<>();
  final List<ReportTable> tables = new ArrayList<>();
  final List<Chart> charts = new ArrayList<>();
  final List<String> notes = new ArrayList<>();

  private ScaleReport() {}

  public static BenchmarkResult of(
      ScaleResults results, String command, String startedAt, MachineInfo machine) {
    ScaleReport report = new ScaleReport();
    report.notes.addAll(results.problems);
    new QuotaSection(report, results).add();
    CostModel.fit(results.correctedRuns())
        .ifPresent(model -> new SizingSection(report, model).add(results.runsOf(Part.CHECK)));
    new DivisionSection(report, results).add();
    report.notes.addAll(results.notes);
    report.notes.add(
        "Processes are given as gateways/API servers/workers. CPU time excludes JIT compilation,"
            + " and is corrected for the machine's speed except in the table of all runs."
            + " p95 is the highest of opening a room, posting and delivery. For the method and its"
            + " limits, see docs/internals/scale-out.md.");
    return new BenchmarkResult(
        "scale",
        "cluster",
        command,
        startedAt,
        results.problems.isEmpty() && results.reconciliation.passed(),
        machine,
        report.metrics,
        report.tables,
        report.charts,
        results.reconciliation,
        report.notes);
  }

  void table(String title, List<String> columns, List<List<String>> rows) {
    if (!rows.isEmpty()) {
      tables.add(new ReportTable(title, columns, rows));
    }
  }

  /** Formats texts, numbers and streams of them as the cells of a row. */
  static List<String> row(Object... cells) {
    return Stream.of(cells)
        .flatMap(
            cell ->
                switch (cell) {
                  case Stream<?> many -> row(many.toArray()).stream();
                  case Number number -> Stream.of(format(number.doubleValue()));
                  default -> Stream.of(cell.toString());
                })
        .toList();
  }

  private static String format(double value) {
    return value != 0 && Math.abs(value) < 0.1
        ? String.format(Locale.ROOT, "%.4f", value)
        : NumberFormats.format(value);
  }
}
