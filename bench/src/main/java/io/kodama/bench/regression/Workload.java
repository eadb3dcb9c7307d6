package io.kodama.bench.regression;

import static io.kodama.bench.regression.Measurement.Kind.CPU_TIME;
import static io.kodama.bench.regression.Measurement.Kind.LATENCY;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.scenario.ScenarioException;
import java.util.List;
import java.util.Locale;

/** A scenario with a fixed load, and the costs that are read from its result. */
enum Workload {
  MESSAGES,
  WORKDAY;

  /**
   * The load of the workloads.
   *
   * @param rate the messages per second of {@link #MESSAGES}
   * @param users the users of {@link #WORKDAY}
   */
  record Load(int rate, int users) {}

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the scenario's name and its load options. */
  List<String> arguments(Load load) {
    return switch (this) {
      case MESSAGES -> List.of("latency", "--users=200", "--rates=" + load.rate());
      case WORKDAY -> List.of("workday", "--users=" + load.users());
    };
  }

  /**
   * Returns the costs of a run.
   *
   * @throws ScenarioException if the run did not complete its load or lacks a cost
   */
  List<Measurement> measurements(BenchmarkResult result, Load load) {
    if (!result.held()) {
      throw new ScenarioException("The scenario failed: " + result.summary());
    }
    List<Measurement> measurements =
        switch (this) {
          case MESSAGES ->
              List.of(
                  new Measurement("CPU time per message, µs", CPU_TIME, cpuPerMessage(result)),
                  new Measurement(
                      "delivery p50, ms",
                      LATENCY,
                      metric(result, "delivered_p50_at_" + load.rate())),
                  new Measurement(
                      "delivery p95, ms",
                      LATENCY,
                      metric(result, "delivered_p95_at_" + load.rate())));
          case WORKDAY ->
              List.of(
                  new Measurement(
                      "CPU time per action, µs", CPU_TIME, metric(result, "cpu_per_action")),
                  new Measurement("open room p95, ms", LATENCY, metric(result, "open_room_p95")));
        };
    for (Measurement measurement : measurements) {
      if (!(measurement.value() > 0 && Double.isFinite(measurement.value()))) {
        throw new ScenarioException("The result has no value for " + measurement.label() + ".");
      }
    }
    return measurements;
  }

  private static double metric(BenchmarkResult result, String name) {
    return result.findMetric(name).map(ResultMetric::value).orElse(Double.NaN);
  }

  /** Reads the column of the embedded server, which includes PostgreSQL, from the CPU table. */
  private static double cpuPerMessage(BenchmarkResult result) {
    for (ReportTable table : result.tables()) {
      int column = table.columns().indexOf("embedded");
      if (table.title().equals("CPU time per message, µs") && column >= 0) {
        String cell = table.rows().getFirst().get(column).replace(",", "");
        return cell.matches("[0-9.]+") ? Double.parseDouble(cell) : Double.NaN;
      }
    }
    return Double.NaN;
  }
}
