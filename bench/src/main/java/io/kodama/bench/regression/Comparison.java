package io.kodama.bench.regression;

import io.kodama.bench.report.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Collects the paired measurements of all rounds, and derives the report and the verdict. */
final class Comparison {

  private static final String ROW = "%-28s %9s %13s %7s  %-16s %-16s %s%n";

  private record Pair(Measurement baseline, Measurement workingTree) {
    double ratio() {
      return workingTree.value() / baseline.value();
    }
  }

  private final Map<String, List<Pair>> pairsByLabel = new LinkedHashMap<>();

  /** Adds one round of a workload. Both lists contain the same costs in the same order. */
  void addRound(List<Measurement> baseline, List<Measurement> workingTree) {
    for (int i = 0; i < baseline.size(); i++) {
      pairsByLabel
          .computeIfAbsent(baseline.get(i).label(), _ -> new ArrayList<>())
          .add(new Pair(baseline.get(i), workingTree.get(i)));
    }
  }

  /**
   * Returns the worst verdict of all costs. A latency counts only if it exceeds the allowance,
   * because it is too noisy on most machines to be shown to be within it.
   */
  Verdict verdict() {
    return pairsByLabel.values().stream()
        .filter(
            pairs ->
                pairs.getFirst().baseline().kind() == Measurement.Kind.CPU_TIME
                    || Verdict.of(ratio(pairs)) == Verdict.EXCEEDED)
        .map(pairs -> Verdict.of(ratio(pairs)))
        .max(Comparator.naturalOrder())
        .orElse(Verdict.INCONCLUSIVE);
  }

  /** Returns a table with one row for each cost, or an empty string if there is none. */
  String toText() {
    if (pairsByLabel.isEmpty()) {
      return "";
    }
    StringBuilder text =
        new StringBuilder(
            ROW.formatted(
                "", "baseline", "working tree", "ratio", "95% interval", "range", "verdict"));
    pairsByLabel.forEach((label, pairs) -> text.append(row(label, pairs)));
    return text.toString();
  }

  private static String row(String label, List<Pair> pairs) {
    Ratio ratio = ratio(pairs);
    var range = pairs.stream().mapToDouble(Pair::ratio).summaryStatistics();
    return ROW.formatted(
        label,
        NumberFormats.format(geometricMean(pairs, pair -> pair.baseline().value())),
        NumberFormats.format(geometricMean(pairs, pair -> pair.workingTree().value())),
        String.format(Locale.ROOT, "%.3f", ratio.mean()),
        pairs.size() == 1 ? "–" : interval(ratio.low(), ratio.high()),
        interval(range.getMin(), range.getMax()),
        Verdict.of(ratio).name().toLowerCase(Locale.ROOT));
  }

  private static Ratio ratio(List<Pair> pairs) {
    return Ratio.of(pairs.stream().map(Pair::ratio).toList());
  }

  private static double geometricMean(List<Pair> pairs, ToDoubleFunction<Pair> value) {
    return Math.exp(pairs.stream().mapToDouble(value).map(Math::log).average().orElseThrow());
  }

  private static String interval(double low, double high) {
    return String.format(Locale.ROOT, "%.3f to %.3f", low, high);
  }
}
