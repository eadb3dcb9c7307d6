package io.kodama.bench.scale;

import static io.kodama.bench.scale.ScaleReport.row;

import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ResultMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reports how the costs change with the number of processes. */
record DivisionSection(ScaleReport report, ScaleResults results) {

  void add() {
    for (Role role : Role.values()) {
      addSeries(role, results.runsOf(role.part));
    }
    addChart(
        "CPU time of one process per action of the cluster",
        "ms",
        (role, run) -> run.perActionWithoutIdle(role.cpu) / run.layout().count(role));
    addChart(
        "CPU time of all components per action",
        "ms",
        (_, run) -> Resource.totalCpu(run::perActionWithoutIdle));
    for (Resource resource :
        List.of(
            Resource.POSTGRES_CPU,
            Resource.STATEMENTS,
            Resource.REDIS_COMMANDS,
            Resource.REDIS_BYTES,
            Resource.RABBIT_CPU)) {
      addChart("Per action: " + resource.label, "", (_, run) -> run.perActionWithoutIdle(resource));
    }
    MachineSpeed speed = MachineSpeed.fit(results.runs);
    report.table(
        "All runs in their order: uncorrected costs per action, including idle cost",
        row(
            "processes",
            "users",
            "actions/s",
            "p95, ms",
            "errors",
            "machine speed",
            Stream.of(Resource.values()).map(resource -> resource.label)),
        results.runs.stream()
            .map(
                run ->
                    row(
                        run.layout(),
                        run.users(),
                        run.actions(),
                        run.p95Millis(),
                        run.errors(),
                        speed.during(run),
                        Stream.of(Resource.values()).map(run::perAction)))
            .toList());
    for (Role role : Role.values()) {
      results.runsOf(role.part).forEach(run -> addProcesses(role, run));
    }
  }

  private void addSeries(Role role, List<Run> runs) {
    if (runs.isEmpty()) {
      return;
    }
    Run most = runs.getLast();
    Run base =
        runs.stream()
            .filter(run -> run.layout().count(role) == 2 && !run.equals(most))
            .findFirst()
            .orElse(runs.getFirst());
    String comparison = most.layout().count(role) + " against " + base.layout().count(role);
    Function<Resource, Double> ratio =
        resource -> ratio(most.perActionWithoutIdle(resource), base.perActionWithoutIdle(resource));
    report.table(
        "Costs per action without idle cost, by the number of " + role.label,
        row(
            "",
            runs.stream().map(run -> run.layout().count(role)),
            comparison,
            "the same with idle cost"),
        Stream.of(Resource.values())
            .map(
                resource ->
                    row(
                        resource.label,
                        runs.stream().map(run -> run.perActionWithoutIdle(resource)),
                        ratio.apply(resource),
                        most.perAction(resource) / base.perAction(resource)))
            .toList());
    if (runs.size() > 1) {
      for (Resource resource : List.of(Resource.POSTGRES_CPU, Resource.STATEMENTS)) {
        report.metrics.add(
            ResultMetric.minimized(
                role.kind() + "_" + resource.name().toLowerCase(Locale.ROOT) + "_ratio",
                "%s per action, including idle cost, with %s %s"
                    .formatted(resource.label.replace(" ms", ""), comparison, role.label),
                most.perAction(resource) / base.perAction(resource),
                "times"));
      }
    }
  }

  /** Returns NaN if noise has made an idle cost exceed the cost under load. */
  private static double ratio(double cost, double base) {
    return cost > 0 && base > 0 ? cost / base : Double.NaN;
  }

  private void addChart(String title, String unit, BiFunction<Role, Run, Double> value) {
    List<Chart.Series> lines = new ArrayList<>();
    for (Role role : Role.values()) {
      List<Chart.Point> points =
          results.runsOf(role.part).stream()
              .map(
                  run ->
                      new Chart.Point(
                          run.layout().count(role), Math.max(0, value.apply(role, run))))
              .toList();
      if (!points.isEmpty()) {
        lines.add(new Chart.Series(role.label, points));
      }
    }
    if (!lines.isEmpty()) {
      report.charts.add(
          new Chart(
              title, "processes of the role (costs without JIT and idle)", unit, false, lines));
    }
  }

  private void addProcesses(Role role, Run run) {
    Costs load = run.load();
    Costs idle = run.idle();
    report.table(
        "Costs per second with %s processes, in the series of %s"
            .formatted(run.layout(), role.label),
        row(
            "",
            "CPU ms without idle",
            "idle CPU ms",
            Stream.of(Cost.values()).map(cost -> cost.label),
            "idle statements"),
        load.components().keySet().stream()
            .map(
                name ->
                    row(
                        name,
                        load.of(name, Cost.CPU) - idle.of(name, Cost.CPU),
                        idle.of(name, Cost.CPU),
                        Stream.of(Cost.values()).map(cost -> load.of(name, cost)),
                        idle.of(name, Cost.STATEMENTS)))
            .toList());
  }
}
