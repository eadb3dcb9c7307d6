package io.kodama.bench.report;

/**
 * A headline metric of a run.
 *
 * @param name a stable key for comparing results
 * @param higherIsBetter whether a higher value is an improvement
 */
public record ResultMetric(
    String name, String label, double value, String unit, boolean higherIsBetter) {

  public static ResultMetric maximized(String name, String label, double value, String unit) {
    return new ResultMetric(name, label, value, unit, true);
  }

  public static ResultMetric minimized(String name, String label, double value, String unit) {
    return new ResultMetric(name, label, value, unit, false);
  }

  /** Returns the rounded value with its unit. */
  public String format() {
    return NumberFormats.format(value) + (unit.isEmpty() ? "" : " " + unit);
  }
}
