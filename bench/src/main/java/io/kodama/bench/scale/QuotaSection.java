package io.kodama.bench.scale;

import static io.kodama.bench.scale.ScaleReport.row;

import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ResultMetric;
import java.util.List;

/** Reports the users that gateways with a quota hold. */
record QuotaSection(ScaleReport report, ScaleResults results) {

  void add() {
    List<Integer> counts =
        results.trials.stream().map(Trial::gateways).distinct().sorted().toList();
    for (int count : counts) {
      CapacitySearch search = results.search(count);
      report.metrics.add(
          ResultMetric.maximized(
              "users_on_" + count,
              (count == 1 ? "users on 1 gateway" : "users on " + count + " gateways")
                  + (search.isConclusive() ? "" : " (lower bound)"),
              search.held(),
              ""));
    }
    CapacitySearch one = results.search(1);
    CapacitySearch four = results.search(QuotaExperiment.GATEWAYS);
    if (one.held() > 0) {
      report.metrics.add(
          ResultMetric.maximized(
              "gateway_scaling",
              "users on 4 gateways against 1"
                  + (one.isConclusive() && four.isConclusive() ? "" : " (inconclusive)"),
              (double) four.held() / one.held(),
              "times"));
      report.charts.add(
          new Chart(
              "Users held by gateways with the same CPU quota",
              "gateways",
              "users",
              false,
              List.of(
                  new Chart.Series(
                      "held",
                      counts.stream()
                          .map(n -> new Chart.Point(n, results.search(n).held()))
                          .toList()),
                  new Chart.Series(
                      "linear",
                      counts.stream().map(n -> new Chart.Point(n, n * one.held())).toList()))));
    }
    report.table(
        "Trials with a CPU quota",
        row(
            "gateways",
            "cores each",
            "users",
            "p95, ms",
            "errors",
            "throttled, %",
            "machine busy, %",
            "result"),
        results.trials.stream()
            .map(
                trial ->
                    row(
                        trial.gateways(),
                        trial.quota(),
                        trial.users(),
                        trial.p95Millis(),
                        trial.errors(),
                        100 * trial.throttled(),
                        100 * trial.machineBusy(),
                        trial.verdict()))
            .toList());
  }
}
