package io.kodama.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares two results on every metric of the first. */
public record ResultComparison(BenchmarkResult before, BenchmarkResult after) {

  /** Returns the comparison as a plain text table. */
  public String toText() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("", "A", "B", "B/A", ""));
    for (ResultMetric a : before.figures()) {
      Optional<ResultMetric> b = after.findMetric(a.name());
      rows.add(
          List.of(
              a.label(),
              a.format(),
              b.map(ResultMetric::format).orElse("–"),
              b.map(f -> NumberFormats.format(f.value() / a.value())).orElse(""),
              b.map(f -> verdict(a, f)).orElse("")));
    }
    rows.add(List.of("reconciled", formatPassed(before), formatPassed(after), "", ""));
    rows.add(
        List.of(
            "load average before",
            NumberFormats.format(before.machine().loadBefore()),
            NumberFormats.format(after.machine().loadBefore()),
            "",
            before.machine().quiet() && after.machine().quiet() ? "" : "loaded machine"));
    int[] widths = new int[5];
    rows.forEach(
        row -> {
          for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], row.get(i).length());
          }
        });
    StringBuilder text = new StringBuilder();
    text.append("A: ")
        .append(describe(before))
        .append("\nB: ")
        .append(describe(after))
        .append('\n');
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String pad = " ".repeat(widths[i] - row.get(i).length());
        boolean leftAligned = i == 0 || i == 4;
        line.append(leftAligned ? row.get(i) + pad : pad + row.get(i)).append("  ");
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  private static String describe(BenchmarkResult result) {
    return "%s %s, commit %s, %s"
        .formatted(
            result.scenario(), result.target(), result.machine().commit(), result.startedAt());
  }

  private static String formatPassed(BenchmarkResult result) {
    return result.held() ? "yes" : "NO";
  }

  private static String verdict(ResultMetric a, ResultMetric b) {
    if (a.value() == b.value()) {
      return "";
    }
    return b.value() > a.value() == a.higherIsBetter() ? "better" : "worse";
  }
}
