package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.Figure;
import io.kodama.bench.report.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the highest sustainable message rate.
 *
 * <p>Ramps up in short steps until delivery falls behind or p99 exceeds one second. Then runs the
 * best rate for longer, and lowers it until a run passes.
 */
public final class CapacityScenario implements Scenario {

  private static final int USERS = 400;
  private static final int HOLD_SECONDS = 30;
  private static final double FIRST_RATE = 1000;
  static final double WARM_UP_RATE = 3000;
  private static final double CLIMB = 1.3;
  private static final double DESCEND = 0.9;
  private static final int MOST_HOLDS = 6;
  private static final double LONGEST_P99_MS = 1000;

  /**
   * Messages still in flight after a step must be delivered in this time, or the server was falling
   * behind.
   */
  private static final Duration REST = Duration.ofSeconds(2);

  @Override
  public Outcome run(Run run) {
    int users = run.options().users().orElse(USERS);
    int hold = run.options().seconds().orElse(HOLD_SECONDS);
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    double climbSeconds = Math.clamp(hold / 5.0, 1, 5);
    // Warm up at a realistic rate, because the JIT optimizes for the load that it observes.
    List<Integer> rates = run.options().rates();
    String warmUp = run.warmUp(rates.isEmpty() ? WARM_UP_RATE : rates.getFirst(), hold);
    List<Step> climb = steps(run, climbSeconds);
    double best = best(climb);
    List<Step> holds = new ArrayList<>();
    double rate = best;
    while (rate > 0 && holds.size() < MOST_HOLDS) {
      Step step = attempt(run, rate, hold);
      holds.add(step);
      if (good(step)) {
        break;
      }
      rate *= DESCEND;
    }
    Reconciliation account = run.reconcile();
    return outcome(climb, holds, hold, account, warmUp);
  }

  /** Returns the highest rate sustained for the given time, or 0 if there is none. */
  static double climb(Run run, double seconds) {
    return best(steps(run, seconds));
  }

  private static double best(List<Step> climb) {
    return climb.stream().filter(CapacityScenario::good).mapToDouble(Step::rate).max().orElse(0);
  }

  private static List<Step> steps(Run run, double seconds) {
    List<Step> climb = new ArrayList<>();
    List<Integer> rates = run.options().rates();
    for (int i = 0; rates.isEmpty() || i < rates.size(); i++) {
      double rate = rates.isEmpty() ? FIRST_RATE * Math.pow(CLIMB, i) : rates.get(i);
      Step step = attempt(run, rate, seconds);
      climb.add(step);
      if (!good(step)) {
        break;
      }
    }
    return climb;
  }

  private static Step attempt(Run run, double rate, double seconds) {
    Step step = run.step(rate, seconds, REST);
    run.say(
        "%,.0f/s: delivered p50 %.1f, p99 %.1f ms, generator %.2f and server %.2f cores: %s%n"
            .formatted(
                rate,
                step.delivered(50),
                step.delivered(99),
                step.generatorCores(),
                step.serverCores(),
                good(step) ? "held" : "not held"));
    run.settle(); // drain first, so that the backlog does not affect the next step
    return step;
  }

  private static boolean good(Step step) {
    return step.settled() && step.delivered(99) <= LONGEST_P99_MS;
  }

  private static Outcome outcome(
      List<Step> climb, List<Step> holds, int seconds, Reconciliation account, String warmUp) {
    List<Step> held = holds.stream().filter(CapacityScenario::good).toList();
    List<String> problems =
        held.isEmpty() ? List.of("no rate held for %d s".formatted(seconds)) : List.of();
    List<Figure> figures = new ArrayList<>();
    figures.add(
        Figure.more(
            "capacity",
            "held for %d s".formatted(seconds),
            held.isEmpty() ? 0 : held.getLast().rate(),
            "messages/s"));
    for (Step step : held) {
      figures.add(Figure.less("capacity_p50", "p50 there", step.delivered(50), "ms"));
      figures.add(Figure.less("capacity_p99", "p99 there", step.delivered(99), "ms"));
      figures.add(Figure.less("generator_cores", "generator", step.generatorCores(), "cores"));
      figures.add(Figure.less("server_cores", "server", step.serverCores(), "cores"));
    }
    return new Outcome(
        figures,
        List.of(
            new Table("Held for " + seconds + " s", Step.COLUMNS, rows(holds)),
            new Table("On the way up", Step.COLUMNS, rows(climb)),
            Step.processorTime(Stream.concat(climb.stream(), holds.stream()).toList())),
        List.of(
            LatencyScenario.chart("From due to delivered, on the way up", climb, Step::delivered),
            new Chart(
                "Cores kept busy, on the way up",
                "messages/s",
                "cores",
                false,
                List.of(
                    LatencyScenario.series("generator", climb, Step::generatorCores),
                    LatencyScenario.series("server", climb, Step::serverCores)))),
        account,
        problems,
        List.of(warmUp));
  }

  private static List<List<String>> rows(List<Step> steps) {
    return steps.stream().map(Step::row).toList();
  }
}
