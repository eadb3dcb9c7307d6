package io.kodama.platform.telemetry;

/**
 * The definition of a metric, for use with {@link Metrics}. Declare it as a constant in the class
 * that records it, where the tests find it for the metrics reference. Label values are the
 * lowercase names of an enum's constants.
 */
public sealed interface Meter {

  record Gauge(String name, String description) implements Meter {}

  /** One gauge for each value of a label. The values are names from the source code. */
  record Gauges(String name, String description, String label) implements Meter {}

  /** A histogram of durations from 100 microseconds to 30 seconds. */
  record Histogram(String name, String description) implements Meter {}

  /** One counter for each constant of an enum, which no other counters may use. */
  record Counters(String name, String description, String label, Class<? extends Enum<?>> values)
      implements Meter {}

  /** The count, sum and maximum of durations for each constant of an enum. */
  record Timers(String name, String description, String label, Class<? extends Enum<?>> values)
      implements Meter {}
}
