package io.kodama.bench.scenario;

/** What is done to a server; each is also a command. */
@FunctionalInterface
public interface Scenario {

  /**
   * Blocks until it is over.
   *
   * @throws ScenarioFailure when it cannot be carried out
   */
  Outcome run(Run run);

  /** Event loops of the generator, unless somebody says how many. */
  default int threads(int cores) {
    return Math.max(1, cores / 2);
  }
}
