package io.kodama.bench.scenario;

/** A benchmark workload. Each scenario is also a subcommand. */
@FunctionalInterface
public interface Scenario {

  /**
   * Runs the scenario and blocks until it ends.
   *
   * @throws ScenarioException if the scenario cannot be run
   */
  ScenarioResult run(ScenarioContext run);

  /** Returns the default number of generator event loops. */
  default int defaultThreads(int cores) {
    return Math.max(1, cores / 2);
  }
}
