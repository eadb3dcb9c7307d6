package io.kodama.bench.report;

/**
 * A headline metric of a run.
 *
 * @param name a stable key for comparing results
 * @param higherIsBetter whether a higher value is an improvement
 */
public record Figure(String name, String label, double value, String unit, boolean higherIsBetter) {

  public static Figure more(String name, String label, double value, String unit) {
    return new Figure(name, label, value, unit, true);
  }

  public static Figure less(String name, String label, double value, String unit) {
    return new Figure(name, label, value, unit, false);
  }

  /** Returns the rounded value with its unit. */
  public String text() {
    return Numbers.text(value) + (unit.isEmpty() ? "" : " " + unit);
  }
}
