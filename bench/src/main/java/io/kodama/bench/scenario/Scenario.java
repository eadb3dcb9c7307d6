package io.kodama.bench.scenario;

/** A benchmark workload. Each scenario is also a subcommand. */
@FunctionalInterface
public interface Scenario {

  /**
   * Runs the scenario and blocks until it ends.
   *
   * @throws ScenarioFailure if the scenario cannot be run
   */
  Outcome run(Run run);

  /** Returns the default number of generator event loops. */
  default int threads(int cores) {
    return Math.max(1, cores / 2);
  }
}
