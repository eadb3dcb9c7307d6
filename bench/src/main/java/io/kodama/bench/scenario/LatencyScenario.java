package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Measures latency percentiles at increasing rates, with one room for each pair of users. */
public final class LatencyScenario implements Scenario {

  private static final List<Integer> DEFAULT_RATES = List.of(100, 300, 600, 1200, 2400);
  private static final int DEFAULT_USERS = 200;
  private static final int DEFAULT_SECONDS = 15;

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int seconds = run.options().seconds().orElse(DEFAULT_SECONDS);
    List<Integer> rates = run.options().rates().isEmpty() ? DEFAULT_RATES : run.options().rates();
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    String warmUp = run.warmUp(rates.getLast(), seconds);
    List<LoadStep> steps = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (int rate : rates) {
      LoadStep step = run.runStep(rate, seconds);
      steps.add(step);
      run.reportProgress(
          "%,d/s: delivered p50 %.1f, p95 %.1f, p99 %.1f ms%n"
              .formatted(
                  rate, step.deliveryMillis(50), step.deliveryMillis(95), step.deliveryMillis(99)));
      if (!step.drained()) {
        problems.add("some messages were not delivered at " + rate + "/s");
        break;
      }
    }
    return new ScenarioResult(
        toMetrics(steps),
        List.of(
            new ReportTable(
                "Latency by rate", LoadStep.COLUMNS, steps.stream().map(LoadStep::row).toList()),
            LoadStep.cpuTimeTable(steps)),
        List.of(
            chart("Delivery latency", steps, LoadStep::deliveryMillis),
            chart("Ack latency", steps, LoadStep::ackMillis)),
        run.reconcile(),
        problems,
        List.of(warmUp));
  }

  private static List<ResultMetric> toMetrics(List<LoadStep> steps) {
    List<ResultMetric> metrics = new ArrayList<>();
    for (LoadStep step : steps) {
      String at = "%.0f/s".formatted(step.rate());
      for (int percentile : new int[] {50, 95, 99}) {
        metrics.add(
            ResultMetric.minimized(
                "delivered_p" + percentile + "_at_" + (int) step.rate(),
                "p" + percentile + " at " + at,
                step.deliveryMillis(percentile),
                "ms"));
      }
    }
    return metrics;
  }

  @FunctionalInterface
  interface Percentile {
    double of(LoadStep step, double percentile);
  }

  static Chart chart(String title, List<LoadStep> steps, Percentile value) {
    return new Chart(
        title,
        "messages/s",
        "ms",
        true,
        List.of(
            series("p50", steps, step -> value.of(step, 50)),
            series("p95", steps, step -> value.of(step, 95)),
            series("p99", steps, step -> value.of(step, 99))));
  }

  static Series series(String name, List<LoadStep> steps, ToDoubleFunction<LoadStep> y) {
    return new Series(
        name,
        steps.stream()
            .filter(step -> !Double.isNaN(y.applyAsDouble(step)))
            .map(step -> new Point(step.rate(), y.applyAsDouble(step)))
            .toList());
  }
}
