package io.kodama.bench.scenario;

/** Reports the progress of a run. Thread-safe. */
@FunctionalInterface
public interface ProgressReporter {

  /** Reports one line. On a terminal, it replaces the previous line. */
  void report(String line);
}
