package io.kodama.bench.regression;

/**
 * One cost measured in one run. Lower is better.
 *
 * @param label the name and unit, unique among all workloads
 */
record Measurement(String label, Kind kind, double value) {

  enum Kind {
    CPU_TIME,
    LATENCY
  }
}
