package io.kodama.bench.sweep;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.scenario.ScenarioResult;
import io.kodama.bench.sweep.Timings.Samples;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the operations, slowest first. A failed call fails the run, but a missed bound does not.
 */
record SweepReport(Timings small, Timings large, int messages) {

  private static final int BOUND_MS = 100;

  ScenarioResult result() {
    ReportTable slow =
        table(
            "Over " + BOUND_MS + " ms at p95",
            each -> !each.isBulk() && each.millis(95) > BOUND_MS);
    List<String> problems =
        Stream.of(small, large)
            .flatMap(timings -> timings.failures().entrySet().stream())
            .map(failure -> failure.getKey() + " failed: " + failure.getValue())
            .distinct()
            .toList();
    return new ScenarioResult(
        List.of(
            ResultMetric.maximized("operations", "operations", large.samples().size(), ""),
            ResultMetric.minimized("over_bound", "over the bound", slow.rows().size(), "")),
        List.of(
            slow,
            table("Interactive operations", each -> !each.isBulk()),
            table("Bulk operations, without a bound", Samples::isBulk)),
        List.of(),
        new Reconciliation(0, 0, 0, 0, 0, Map.of(), Map.of(), List.of()),
        problems,
        List.of(
            "Times are in milliseconds. Small is %,d messages, and large is %,d."
                .formatted(Sweep.SMALL_MESSAGES, messages),
            "One call runs at a time, and its status is checked. Deliveries are not counted."));
  }

  private ReportTable table(String title, Predicate<Samples> filter) {
    return new ReportTable(
        title,
        List.of(
            "Operation",
            "Interface",
            "Small p50",
            "Small p95",
            "Large p50",
            "Large p95",
            "Samples"),
        large.samples().entrySet().stream()
            .filter(entry -> filter.test(entry.getValue()))
            .sorted(Comparator.comparingDouble(entry -> -entry.getValue().millis(95)))
            .map(entry -> row(entry.getKey(), entry.getValue()))
            .toList());
  }

  private List<String> row(String name, Samples onLarge) {
    Samples onSmall = small.samples().get(name);
    return List.of(
        name,
        onLarge.through().label(),
        format(onSmall, 50),
        format(onSmall, 95),
        format(onLarge, 50),
        format(onLarge, 95),
        String.valueOf(onLarge.micros().getTotalCount()));
  }

  private static String format(@Nullable Samples samples, int percentile) {
    return samples == null ? "failed" : NumberFormats.format(samples.millis(percentile));
  }
}
