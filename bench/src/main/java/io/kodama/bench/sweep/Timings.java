package io.kodama.bench.sweep;

import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** The samples and failures of the steps on one dataset, by the name of the step. */
final class Timings {

  /** The samples of one step, in microseconds. */
  record Samples(Interface through, boolean isBulk, Histogram micros) {
    double millis(double percentile) {
      return micros.getValueAtPercentile(percentile) / 1000.0;
    }
  }

  private final Map<String, Samples> samples = new LinkedHashMap<>();
  private final Map<String, String> failures = new LinkedHashMap<>();

  void add(Script script, Step step, long nanos) {
    samples
        .computeIfAbsent(
            step.name(), _ -> new Samples(step.through(), script.isBulk(), new Histogram(3)))
        .micros()
        .recordValue(nanos / 1000);
  }

  /** Keeps the first failure of each step. */
  void fail(Step step, String reason) {
    failures.putIfAbsent(step.name(), reason);
  }

  Map<String, Samples> samples() {
    return samples;
  }

  Map<String, String> failures() {
    return failures;
  }
}
