package io.kodama.bench.scenario;

import io.kodama.bench.load.Population;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.report.Chart;
import io.kodama.bench.report.ReportTable;
import io.kodama.bench.report.ResultMetric;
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

  private static final int DEFAULT_USERS = 400;
  private static final int HOLD_SECONDS = 30;
  private static final double FIRST_RATE = 1000;
  static final double WARM_UP_RATE = 3000;
  private static final double RAMP_UP_FACTOR = 1.3;
  private static final double RAMP_DOWN_FACTOR = 0.9;
  private static final int MAX_HOLD_ATTEMPTS = 6;
  private static final double MAX_P99_MS = 1000;

  /**
   * Messages still in flight after a step must be delivered in this time, or the server was falling
   * behind.
   */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

  @Override
  public ScenarioResult run(ScenarioContext run) {
    int users = run.options().users().orElse(DEFAULT_USERS);
    int hold = run.options().seconds().orElse(HOLD_SECONDS);
    run.populate(users, Population.Plan.pairs(users));
    run.connectAll();
    double rampSeconds = Math.clamp(hold / 5.0, 1, 5);
    // Warm up at a realistic rate, because the JIT optimizes for the load that it observes.
    List<Integer> rates = run.options().rates();
    String warmUp = run.warmUp(rates.isEmpty() ? WARM_UP_RATE : rates.getFirst(), hold);
    List<LoadStep> rampSteps = rampUp(run, rampSeconds);
    double best = bestRate(rampSteps);
    List<LoadStep> holds = new ArrayList<>();
    double rate = best;
    while (rate > 0 && holds.size() < MAX_HOLD_ATTEMPTS) {
      LoadStep step = attempt(run, rate, hold);
      holds.add(step);
      if (isSustained(step)) {
        break;
      }
      rate *= RAMP_DOWN_FACTOR;
    }
    Reconciliation reconciliation = run.reconcile();
    return outcome(rampSteps, holds, hold, reconciliation, warmUp);
  }

  /** Returns the highest rate sustained for the given time, or 0 if there is none. */
  static double findMaxRate(ScenarioContext run, double seconds) {
    return bestRate(rampUp(run, seconds));
  }

  private static double bestRate(List<LoadStep> rampSteps) {
    return rampSteps.stream()
        .filter(CapacityScenario::isSustained)
        .mapToDouble(LoadStep::rate)
        .max()
        .orElse(0);
  }

  private static List<LoadStep> rampUp(ScenarioContext run, double seconds) {
    List<LoadStep> rampSteps = new ArrayList<>();
    List<Integer> rates = run.options().rates();
    for (int i = 0; rates.isEmpty() || i < rates.size(); i++) {
      double rate = rates.isEmpty() ? FIRST_RATE * Math.pow(RAMP_UP_FACTOR, i) : rates.get(i);
      LoadStep step = attempt(run, rate, seconds);
      rampSteps.add(step);
      if (!isSustained(step)) {
        break;
      }
    }
    return rampSteps;
  }

  private static LoadStep attempt(ScenarioContext run, double rate, double seconds) {
    LoadStep step = run.runStep(rate, seconds, DRAIN_TIMEOUT);
    run.reportProgress(
        "%,.0f/s: delivered p50 %.1f, p99 %.1f ms, generator %.2f and server %.2f cores: %s%n"
            .formatted(
                rate,
                step.deliveryMillis(50),
                step.deliveryMillis(99),
                step.generatorCores(),
                step.serverCores(),
                isSustained(step) ? "sustained" : "not sustained"));
    run.awaitDrained(); // drain first, so that the backlog does not affect the next step
    return step;
  }

  private static boolean isSustained(LoadStep step) {
    return step.drained() && step.deliveryMillis(99) <= MAX_P99_MS;
  }

  private static ScenarioResult outcome(
      List<LoadStep> rampSteps,
      List<LoadStep> holds,
      int seconds,
      Reconciliation reconciliation,
      String warmUp) {
    List<LoadStep> sustained = holds.stream().filter(CapacityScenario::isSustained).toList();
    List<String> problems =
        sustained.isEmpty()
            ? List.of("no rate was sustained for %d s".formatted(seconds))
            : List.of();
    List<ResultMetric> metrics = new ArrayList<>();
    metrics.add(
        ResultMetric.maximized(
            "capacity",
            "sustained for %d s, at least".formatted(seconds),
            sustained.isEmpty() ? 0 : sustained.getLast().rate(),
            "messages/s"));
    for (LoadStep step : sustained) {
      metrics.add(
          ResultMetric.minimized("capacity_p50", "p50 at capacity", step.deliveryMillis(50), "ms"));
      metrics.add(
          ResultMetric.minimized("capacity_p99", "p99 at capacity", step.deliveryMillis(99), "ms"));
      metrics.add(
          ResultMetric.minimized("generator_cores", "generator", step.generatorCores(), "cores"));
      metrics.add(ResultMetric.minimized("server_cores", "server", step.serverCores(), "cores"));
    }
    return new ScenarioResult(
        metrics,
        List.of(
            new ReportTable("Sustained for " + seconds + " s", LoadStep.COLUMNS, rows(holds)),
            new ReportTable("Ramp-up", LoadStep.COLUMNS, rows(rampSteps)),
            LoadStep.cpuTimeTable(Stream.concat(rampSteps.stream(), holds.stream()).toList())),
        List.of(
            LatencyScenario.chart(
                "Delivery latency during ramp-up", rampSteps, LoadStep::deliveryMillis),
            new Chart(
                "CPU use during ramp-up",
                "messages/s",
                "cores",
                false,
                List.of(
                    LatencyScenario.series("generator", rampSteps, LoadStep::generatorCores),
                    LatencyScenario.series("server", rampSteps, LoadStep::serverCores)))),
        reconciliation,
        problems,
        List.of(warmUp));
  }

  private static List<List<String>> rows(List<LoadStep> steps) {
    return steps.stream().map(LoadStep::row).toList();
  }
}
