package io.kodama.bench.scale;

import io.kodama.bench.workday.RoomLayout;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Predicts each resource's use per second as a sum of unit costs, which are fitted to runs. */
final class CostModel {
  private static final int ITERATIONS = 20_000;

  /** What a unit cost is multiplied by. */
  enum Term {
    FIXED("fixed, per s"),
    GATEWAY("per gateway and s"),
    API("per API server and s"),
    WORKER("per worker and s"),
    ACTION("per action"),
    FAN_OUT("per action and further gateway reached");

    final String label;

    Term(String label) {
      this.label = label;
    }

    double units(Layout layout, double actions) {
      return switch (this) {
        case FIXED -> 1;
        case GATEWAY -> layout.gateways();
        case API -> layout.apis();
        case WORKER -> layout.workers();
        case ACTION -> actions;
        case FAN_OUT -> actions * (RoomLayout.gatewaysPerPost(layout.gateways()) - 1);
      };
    }
  }

  private final Map<Resource, Map<Term, Double>> unitCosts = new EnumMap<>(Resource.class);

  private CostModel() {}

  /** Fits all runs except the check. Returns empty unless the users and every role were varied. */
  static Optional<CostModel> fit(List<Run> all) {
    List<Run> runs = all.stream().filter(run -> run.part() != Part.CHECK).toList();
    if (!varies(runs, Run::users)
        || !Stream.of(Role.values())
            .allMatch(role -> varies(runs, run -> run.layout().count(role)))) {
      return Optional.empty();
    }
    CostModel model = new CostModel();
    for (Resource resource : Resource.values()) {
      model.unitCosts.put(resource, solve(resource, runs));
    }
    return Optional.of(model);
  }

  private static boolean varies(List<Run> runs, ToIntFunction<Run> value) {
    return runs.stream().mapToInt(value).distinct().count() > 1;
  }

  private static List<Term> terms(Resource resource) {
    return switch (resource) {
      case GATEWAY_CPU -> List.of(Term.ACTION, Term.GATEWAY, Term.FAN_OUT);
      case API_CPU -> List.of(Term.ACTION, Term.API, Term.FIXED);
      case WORKER_CPU -> List.of(Term.ACTION, Term.WORKER, Term.FIXED, Term.FAN_OUT);
      case RABBIT_CPU, RABBIT_BYTES ->
          List.of(Term.ACTION, Term.GATEWAY, Term.API, Term.WORKER, Term.FIXED);
      default -> List.of(Term.values());
    };
  }

  /** Solves non-negative least squares by coordinate descent. */
  private static Map<Term, Double> solve(Resource resource, List<Run> runs) {
    List<Term> terms = terms(resource);
    double[][] units =
        terms.stream()
            .map(
                term ->
                    runs.stream()
                        .mapToDouble(run -> term.units(run.layout(), run.actions()))
                        .toArray())
            .toArray(double[][]::new);
    double[] residuals = runs.stream().mapToDouble(run -> run.load().of(resource)).toArray();
    double[] costs = new double[terms.size()];
    for (int i = 0; i < ITERATIONS; i++) {
      int term = i % costs.length;
      double step =
          Math.max(-costs[term], dot(units[term], residuals) / dot(units[term], units[term]));
      costs[term] += step;
      Arrays.setAll(residuals, run -> residuals[run] - step * units[term][run]);
    }
    return terms.stream()
        .collect(Collectors.toMap(term -> term, term -> costs[terms.indexOf(term)]));
  }

  private static double dot(double[] one, double[] other) {
    double sum = 0;
    for (int i = 0; i < one.length; i++) {
      sum += one[i] * other[i];
    }
    return sum;
  }

  double unitCost(Resource resource, Term term) {
    return unitCosts.getOrDefault(resource, Map.of()).getOrDefault(term, 0.0);
  }

  /** Returns false if noise hid the cost per action, so that no other load can be predicted. */
  boolean canExtrapolate(Resource resource) {
    return unitCost(resource, Term.ACTION) > 0;
  }

  /**
   * @param actions per second
   */
  double predict(Resource resource, Layout layout, double actions) {
    return terms(resource).stream()
        .mapToDouble(term -> unitCost(resource, term) * term.units(layout, actions))
        .sum();
  }
}
