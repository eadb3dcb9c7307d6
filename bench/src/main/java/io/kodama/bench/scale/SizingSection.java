package io.kodama.bench.scale;

import static io.kodama.bench.scale.ScaleReport.row;

import io.kodama.bench.report.NumberFormats;
import io.kodama.bench.report.ResultMetric;
import io.kodama.bench.scale.CostModel.Term;
import io.kodama.bench.scale.Sizing.SharedService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Reports the unit costs, the sizes that follow from them, and the check of the model. */
record SizingSection(ScaleReport report, CostModel model) {
  private static final List<Integer> USERS = List.of(50_000, 250_000, 1_000_000);

  /** The default of {@code db.pool-size}. */
  private static final int POOL_SIZE = 16;

  private static final String UNKNOWN = "unknown";

  void add(List<Run> checks) {
    addSizes();
    addBottlenecks();
    report.table(
        "Unknown in the sizing: noise hid the cost per action. Raise --users or --seconds.",
        row("resource"),
        Stream.of(Resource.values())
            .filter(resource -> !model.canExtrapolate(resource))
            .map(resource -> row(resource.label))
            .toList());
    report.table(
        "Fitted unit costs",
        row("", Stream.of(Term.values()).map(term -> term.label)),
        Stream.of(Resource.values())
            .map(
                resource ->
                    row(
                        resource.label,
                        Stream.of(Term.values()).map(term -> model.unitCost(resource, term))))
            .toList());
    checks.forEach(this::addCheck);
  }

  private void addSizes() {
    List<Sizing> sizes = USERS.stream().map(users -> Sizing.of(model, users)).toList();
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("actions per s", sizes.stream().map(Sizing::actions)));
    for (Role role : Role.values()) {
      rows.add(
          row(
              role.label,
              sizes.stream().map(size -> ifKnown(role.cpu, size.layout().count(role)))));
    }
    for (Resource resource : Resource.values()) {
      if (resource.kind.equals("redis")) {
        continue; // RedisLoadIT counts it
      }
      rows.add(resourceRow(resource, sizes));
    }
    rows.add(
        row(
            "PostgreSQL connections, at most",
            sizes.stream().map(size -> size.layout().total() * POOL_SIZE)));
    report.table("Sizing: calculated, not measured", row("users online", USERS.stream()), rows);
    report.notes.add(
        "The sizing assumes %d cores per process, %.0f %% utilization, one spare process per role, and at most %,d users per gateway."
            .formatted(Sizing.PROCESS_CORES, 100 * Sizing.UTILIZATION, Sizing.USERS_PER_GATEWAY));
  }

  private List<String> resourceRow(Resource resource, List<Sizing> sizes) {
    boolean isCpu = resource.cost == Cost.CPU;
    return row(
        isCpu ? resource.label.replace("CPU ms", "cores in use") : resource.label + " per s",
        sizes.stream()
            .map(size -> isCpu ? size.cores(resource) : size.perSecond(resource))
            .map(use -> ifKnown(resource, NumberFormats.estimate(use))));
  }

  private void addBottlenecks() {
    List<Map.Entry<SharedService, Integer>> limits =
        Stream.of(SharedService.values())
            .map(service -> Map.entry(service, service.limit(model)))
            .sorted(Map.Entry.comparingByValue())
            .toList();
    report.table(
        "Shared bottlenecks, first to last: calculated, not measured",
        row("service", "assumed cores", "users online", "remedy"),
        limits.stream()
            .map(
                limit ->
                    row(
                        limit.getKey().label,
                        limit.getKey().cores,
                        ifKnown(limit.getKey().cpu, formatLimit(limit.getValue())),
                        limit.getKey().remedy))
            .toList());
    report.metrics.add(
        ResultMetric.maximized(
            "bottleneck_users",
            "first shared bottleneck (%s, calculated)".formatted(limits.getFirst().getKey().label),
            limits.getFirst().getValue(),
            "users"));
  }

  private static String formatLimit(int users) {
    return NumberFormats.estimate(users) + (users < Sizing.MAX_USERS ? "" : " or more");
  }

  private Object ifKnown(Resource resource, Object cell) {
    return model.canExtrapolate(resource) ? cell : UNKNOWN;
  }

  private record Prediction(String label, double predicted, double measured) {
    double errorPercent() {
      return 100 * (predicted - measured) / measured;
    }
  }

  private void addCheck(Run run) {
    ToDoubleFunction<Resource> predicted =
        resource -> model.predict(resource, run.layout(), run.actions());
    Prediction total =
        new Prediction(
            "total CPU ms", Resource.totalCpu(predicted), Resource.totalCpu(run.load()::of));
    List<Prediction> all = new ArrayList<>(List.of(total));
    for (Resource resource : Resource.values()) {
      all.add(
          new Prediction(
              resource.label, predicted.applyAsDouble(resource), run.load().of(resource)));
    }
    Prediction worst =
        Collections.max(all, Comparator.comparingDouble(one -> Math.abs(one.errorPercent())));
    report.table(
        "Check of the model: %s processes and %,d users, not used in the fit"
            .formatted(run.layout(), run.users()),
        row("per second", "predicted", "measured", "error, %"),
        all.stream()
            .map(one -> row(one.label, one.predicted, one.measured, one.errorPercent()))
            .toList());
    report.metrics.add(
        ResultMetric.minimized(
            "prediction_error",
            "error of the predicted total CPU time",
            Math.abs(total.errorPercent()),
            "%"));
    report.metrics.add(
        ResultMetric.minimized(
            "worst_prediction_error",
            "largest prediction error (" + worst.label + ")",
            Math.abs(worst.errorPercent()),
            "%"));
  }
}
