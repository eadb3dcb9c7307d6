package io.kodama.bench.scenario;

/** Reports the progress of a run. Thread-safe. */
@FunctionalInterface
public interface Progress {

  /** Reports one line. On a terminal, it replaces the previous line. */
  void say(String line);
}
