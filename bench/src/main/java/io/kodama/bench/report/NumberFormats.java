package io.kodama.bench.report;

import java.util.Locale;

/** Formats numbers with three significant digits and thousands separators. */
public final class NumberFormats {

  private NumberFormats() {}

  /** Formats a count without rounding. */
  public static String format(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  public static String format(double value) {
    if (Double.isNaN(value)) {
      return "–";
    }
    double size = Math.abs(value);
    if (size >= 100 || value == Math.rint(value)) {
      return String.format(Locale.ROOT, "%,.0f", value);
    }
    return String.format(Locale.ROOT, size >= 10 ? "%.1f" : "%.2f", value);
  }
}
