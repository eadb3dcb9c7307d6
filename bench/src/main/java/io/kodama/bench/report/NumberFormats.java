package io.kodama.bench.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers with three significant digits and thousands separators. */
public final class NumberFormats {

  private NumberFormats() {}

  /** Formats a count without rounding. */
  public static String format(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  /** Formats a calculated value with two significant digits. */
  public static String estimate(double value) {
    return twoDigits(value, RoundingMode.HALF_UP);
  }

  static String twoDigits(double value, RoundingMode mode) {
    if (!Double.isFinite(value) || value == 0) {
      return format(value);
    }
    BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(2, mode));
    return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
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
