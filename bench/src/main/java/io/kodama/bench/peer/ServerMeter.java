package io.kodama.bench.peer;

import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.target.ProcessCpu;
import io.kodama.bench.target.ResourceUsage;
import java.time.Duration;
import java.util.List;

/** Reads the CPU time and the memory of processes and their descendants. */
record ServerMeter(List<ProcessHandle> processes) {

  private static final Duration IDLE_WINDOW = Duration.ofMillis(250);

  /** Above the tenth of a core with which an idle Centrifugo polls its database. */
  private static final double IDLE_CORES = 0.2;

  private static final int MAX_IDLE_WINDOWS = 240;

  double cpuSeconds() {
    return ProcessCpu.withDescendants(processes).stream()
            .mapToLong(process -> ProcessCpu.total(process).toNanos())
            .sum()
        / 1e9;
  }

  long pssBytes() {
    return ProcessCpu.withDescendants(processes).stream().mapToLong(ResourceUsage::pssBytes).sum();
  }

  /** Waits, for at most a minute, until deferred work such as indexing has ended. */
  void awaitIdle() {
    for (int i = 0; i < MAX_IDLE_WINDOWS; i++) {
      double before = cpuSeconds();
      ScenarioContext.pause(IDLE_WINDOW);
      if (cpuSeconds() - before < IDLE_CORES * IDLE_WINDOW.toMillis() / 1000) {
        return;
      }
    }
  }
}
