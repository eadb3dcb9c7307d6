package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Chart.Point;
import io.kodama.bench.report.Chart.Series;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Measures latency percentiles at increasing rates, with one room for each pair of users. */
public final class LatencyScenario implements Scenario {

  private static final List<Integer> RATES = List.of(100, 300, 600, 1200, 2400);
  private static final int USERS = 200;
  private static final int SECONDS = 15;

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int seconds = run.options().seconds().orElse(SECONDS);
    List<Integer> rates = run.options().rates().isEmpty() ? RATES : run.options().rates();
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    String warmUp = run.warmUp(rates.getLast(), seconds);
    List<Step> steps = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (int rate : rates) {
      Step step = run.step(rate, seconds);
      steps.add(step);
      run.say(
          "%,d/s: delivered p50 %.1f, p95 %.1f, p99 %.1f ms%n"
              .formatted(rate, step.delivered(50), step.delivered(95), step.delivered(99)));
      if (!step.settled()) {
        problems.add("at " + rate + "/s not all was delivered");
        break;
      }
    }
    return new Outcome(
        figures(steps),
        List.of(
            new Table("By rate", Step.COLUMNS, steps.stream().map(Step::row).toList()),
            Step.processorTime(steps)),
        List.of(
            chart("From due to delivered", steps, Step::delivered),
            chart("From due to ack", steps, Step::acked)),
        run.reconcile(),
        problems,
        List.of(warmUp));
  }

  private static List<Figure> figures(List<Step> steps) {
    List<Figure> figures = new ArrayList<>();
    for (Step step : steps) {
      String at = "%.0f/s".formatted(step.rate());
      for (int percentile : new int[] {50, 95, 99}) {
        figures.add(
            Figure.less(
                "delivered_p" + percentile + "_at_" + (int) step.rate(),
                "p" + percentile + " at " + at,
                step.delivered(percentile),
                "ms"));
      }
    }
    return figures;
  }

  @FunctionalInterface
  interface Percentile {
    double of(Step step, double percentile);
  }

  static Chart chart(String title, List<Step> steps, Percentile value) {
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

  static Series series(String name, List<Step> steps, ToDoubleFunction<Step> y) {
    return new Series(
        name,
        steps.stream()
            .filter(step -> !Double.isNaN(y.applyAsDouble(step)))
            .map(step -> new Point(step.rate(), y.applyAsDouble(step)))
            .toList());
  }
}
