package io.kodama.bench.scenario;

import static io.kodama.bench.report.NumberFormats.format;

import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.target.ResourceUsage;
import io.kodama.bench.target.ResourceUsage.Usage;
import io.kodama.bench.workday.Action;
import io.kodama.bench.workday.FrameType;
import io.kodama.bench.workday.Measurements;
import io.kodama.bench.workday.Route;
import io.kodama.bench.workday.Team;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Turns the measured phase of a workday into metrics, tables and a chart. */
record WorkdayReport(
    Team team,
    Measurements measured,
    Duration duration,
    ResourceUsage before,
    ResourceUsage after) {

  List<ResultMetric> metrics() {
    long actions = measured.actionCount();
    long requests = Stream.of(Action.values()).mapToLong(measured::requests).sum();
    double actionRequests = (double) (requests - measured.requests(Action.LOAD_PAGE));
    long framesIn = Stream.of(FrameType.values()).mapToLong(measured::framesIn).sum();
    long errors = measured.errorCount();
    List<Action> bounded =
        Stream.of(Action.values()).filter(a -> a.boundMillis().isPresent()).toList();
    double slowest = bounded.stream().mapToDouble(this::p95).max().orElseThrow();
    long missed = bounded.stream().filter(action -> !isBoundMet(action)).count();
    Function<ResourceUsage, Usage> both = usage -> usage.server().plus(usage.postgres());
    double cpuMicros = cores(both) * duration.toNanos() / 1000;
    double jitCores = cores(usage -> new Usage(usage.jitCpu(), 0));
    double withoutJitMicros =
        (cores(both) + cores(ResourceUsage::other) - jitCores) * duration.toNanos() / 1000;
    double generatorCores = cores(usage -> new Usage(usage.generatorCpu(), 0));
    return List.of(
        ResultMetric.maximized("users", "users", team.users().size(), ""),
        ResultMetric.maximized("messages", "stored messages", team.storedMessages(), ""),
        ResultMetric.maximized("actions_per_second", "actions", perSecond(actions), "/s"),
        ResultMetric.minimized("open_room_p95", "open room p95", p95(Action.OPEN_ROOM), "ms"),
        ResultMetric.minimized("slowest_p95", "slowest action p95", slowest, "ms"),
        ResultMetric.minimized("bounds_missed", "bounds missed", (double) missed, ""),
        ResultMetric.minimized("errors", "errors", (double) errors, ""),
        ResultMetric.minimized("requests_per_second", "requests", perSecond(requests), "/s"),
        ResultMetric.minimized(
            "requests_per_action",
            "requests per action",
            actionRequests / Math.max(1, actions),
            ""),
        ResultMetric.minimized("frames_to_clients", "frames to clients", perSecond(framesIn), "/s"),
        ResultMetric.minimized(
            "frames_from_clients", "frames from clients", perSecond(measured.framesOut()), "/s"),
        ResultMetric.minimized(
            "cpu_per_action", "CPU per action", cpuMicros / Math.max(1, actions), "µs"),
        ResultMetric.minimized(
            "cpu_per_action_without_jit",
            "CPU per action of all components without JIT",
            withoutJitMicros / Math.max(1, actions),
            "µs"),
        ResultMetric.minimized("server_cores", "server", cores(ResourceUsage::server), "cores"),
        ResultMetric.minimized("jit_cores", "of which JIT", jitCores, "cores"),
        ResultMetric.minimized(
            "postgres_cores", "PostgreSQL", cores(ResourceUsage::postgres), "cores"),
        ResultMetric.minimized("generator_cores", "generator", generatorCores, "cores"),
        ResultMetric.minimized("memory", "memory with PostgreSQL", megabytes(both), "MB"));
  }

  List<ReportTable> tables() {
    return List.of(actions(), requests(), frames(), resources());
  }

  Chart chart() {
    return new Chart(
        "Latency of actions",
        "percentile",
        "ms",
        true,
        Stream.of(Action.OPEN_ROOM, Action.SCROLL_BACK, Action.POST, Action.SEARCH)
            .filter(action -> count(action) > 0)
            .map(this::percentiles)
            .toList());
  }

  private Chart.Series percentiles(Action action) {
    return new Chart.Series(
        action.label(),
        Stream.of(10, 25, 50, 75, 90, 95, 99)
            .map(at -> new Chart.Point(at, millis(measured.latencies(action), at)))
            .toList());
  }

  /** Returns the tables as plain text. */
  List<String> textLines() {
    List<String> lines = new ArrayList<>();
    for (ReportTable table : tables()) {
      lines.add(textLine(table.columns()));
      table.rows().forEach(row -> lines.add("  " + textLine(row).replaceFirst("  ", "")));
    }
    measured.errors().forEach((error, count) -> lines.add(count + " times: " + error));
    return lines;
  }

  private static String textLine(List<String> cells) {
    StringBuilder line = new StringBuilder("%-52s".formatted(cells.getFirst()));
    cells.stream().skip(1).forEach(cell -> line.append("%10s".formatted(cell)));
    return line.toString().stripTrailing();
  }

  private ReportTable actions() {
    List<List<String>> rows = new ArrayList<>();
    for (Action action : Action.values()) {
      if (action != Action.NOTHING && count(action) > 0) {
        String verdict = isBoundMet(action) ? "met" : "MISSED";
        rows.add(
            row(
                action.label(),
                format(count(action)),
                measured.latencies(action),
                format(measured.failures(action)),
                action.boundMillis().isEmpty() ? "–" : verdict));
      }
    }
    Histogram deliveries = measured.deliveries();
    rows.add(row("delivery of a post", format(deliveries.getTotalCount()), deliveries, "–", "–"));
    return new ReportTable(
        "Latency of actions, ms. The bound for p95 is 100 ms, or 200 ms for search.",
        List.of("action", "count", "p50", "p95", "p99", "errors", "bound"),
        rows);
  }

  private ReportTable requests() {
    List<List<String>> rows = new ArrayList<>();
    for (Route route : Route.values()) {
      Histogram latencies = measured.latencies(route);
      if (latencies.getTotalCount() > 0) {
        rows.add(row(route.label(), format(perSecond(latencies.getTotalCount())), latencies));
      }
    }
    return new ReportTable(
        "Latency of HTTP requests, ms", List.of("request", "per s", "p50", "p95", "p99"), rows);
  }

  private ReportTable frames() {
    return new ReportTable(
        "Frames to clients",
        List.of("frame", "per s"),
        Stream.of(FrameType.values())
            .map(type -> List.of(type.label(), format(perSecond(measured.framesIn(type)))))
            .toList());
  }

  private ReportTable resources() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(usageRow("server", ResourceUsage::server));
    rows.add(usageRow("PostgreSQL", ResourceUsage::postgres));
    if (!after.other().cpu().isZero()) {
      rows.add(usageRow("other components", ResourceUsage::other));
    }
    return new ReportTable("CPU and memory", List.of("processes", "cores", "PSS, MB"), rows);
  }

  private List<String> usageRow(String name, Function<ResourceUsage, Usage> part) {
    return List.of(name, format(cores(part)), format(megabytes(part)));
  }

  private static List<String> row(String name, String count, Histogram micros, String... more) {
    List<String> row = new ArrayList<>(List.of(name, count));
    Stream.of(50, 95, 99).forEach(percentile -> row.add(format(millis(micros, percentile))));
    row.addAll(List.of(more));
    return row;
  }

  private boolean isBoundMet(Action action) {
    return p95(action) <= action.boundMillis().orElse(Integer.MAX_VALUE);
  }

  private long count(Action action) {
    return measured.latencies(action).getTotalCount();
  }

  private double p95(Action action) {
    return millis(measured.latencies(action), 95);
  }

  private static double millis(Histogram micros, int percentile) {
    return micros.getValueAtPercentile(percentile) / 1000.0;
  }

  private double perSecond(long count) {
    return (double) count / duration.toSeconds();
  }

  private double cores(Function<ResourceUsage, Usage> part) {
    Duration used = part.apply(after).cpu().minus(part.apply(before).cpu());
    return (double) used.toNanos() / duration.toNanos();
  }

  private double megabytes(Function<ResourceUsage, Usage> part) {
    return Math.max(part.apply(before).pssBytes(), part.apply(after).pssBytes()) / 1e6;
  }
}
