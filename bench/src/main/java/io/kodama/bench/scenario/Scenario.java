package io.kodama.bench.scenario;

import io.kodama.bench.target.ProcessCpu;
import io.kodama.local.ServerProgram;
import java.nio.file.Path;
import java.util.List;

/** A benchmark workload. Each scenario is also a subcommand. */
@FunctionalInterface
public interface Scenario {

  /**
   * Runs the scenario and blocks until it ends.
   *
   * @throws ScenarioException if the scenario cannot be run
   */
  ScenarioResult run(ScenarioContext run);

  /** Returns the notes on the measurement method that end the report. */
  default List<String> methodNotes() {
    return List.of(
        "Latency is measured from a message's scheduled send time (open model, Poisson arrivals)."
            + " Sender and receiver run in one process and share a clock.",
        "Delivered: one sample for each member except the sender.",
        "Commit: the time from the gateway accepting a message to its commit, as bucket upper"
            + " bounds of the server's kodama_ack_to_commit_seconds.",
        "Cores: CPU time divided by the sending time. The server's figure includes its database,"
            + " broker and proxy if the benchmark started them.");
  }

  /** Returns how to launch the server, which may keep files in a temporary {@code folder}. */
  default ServerProgram program(Path jar, Path folder) {
    return ProcessCpu.withPermanentCompilerThreads(ServerProgram.jar(jar));
  }

  /** Returns the default number of generator event loops. */
  default int defaultThreads(int cores) {
    return Math.max(1, cores / 2);
  }
}
