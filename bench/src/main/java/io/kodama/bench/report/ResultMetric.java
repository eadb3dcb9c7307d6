package io.kodama.bench.report;

import java.math.RoundingMode;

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
    return withUnit(NumberFormats.format(value));
  }

  /**
   * Returns the value with the two significant digits that one run supports. A throughput or
   * capacity is rounded down, so that it never claims more than was measured.
   */
  public String formatForPublication() {
    return withUnit(
        NumberFormats.twoDigits(value, higherIsBetter ? RoundingMode.DOWN : RoundingMode.HALF_UP));
  }

  private String withUnit(String number) {
    return unit.isEmpty() ? number : number + " " + unit;
  }
}
