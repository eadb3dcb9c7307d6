package io.kodama.platform.config;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers, durations and sizes in common notations, such as {@code 30s}, {@code 30 seconds},
 * {@code 1h30m}, {@code 64MiB} and {@code 64 MB}, including full-width digits. Each method throws
 * {@link IllegalArgumentException} for invalid input.
 */
final class QuantityParser {

  private static final Pattern PART = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,3})?)\\s*([a-z]+)\\s*");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,12}(?:\\.\\d{1,3})?)\\s*([a-z]*)");
  private static final Pattern BARE = Pattern.compile("\\d+");

  private QuantityParser() {}

  /** Parses a decimal integer. Also accepts the YAML forms {@code 0x1F90} and {@code 20_000}. */
  static long number(String text) {
    String normalized = normalize(text);
    return normalized.startsWith("0x")
        ? Long.parseLong(normalized.substring(2), 16)
        : Long.parseLong(normalized);
  }

  /** Parses one or more numbers, each with a unit. */
  static Duration duration(String text) {
    String normalized = normalize(text);
    if (BARE.matcher(normalized).matches()) {
      throw new AmbiguousValueException(
          "add a unit, such as %ss for seconds".formatted(normalized));
    }
    Matcher part = PART.matcher(normalized);
    Duration sum = Duration.ZERO;
    int end = 0;
    while (part.find() && part.start() == end) {
      BigDecimal millis = new BigDecimal(part.group(1)).multiply(unitMillis(part.group(2)));
      sum = sum.plusMillis(millis.longValue());
      end = part.end();
    }
    if (end == 0 || end < normalized.length()) {
      throw new IllegalArgumentException("invalid duration: " + text);
    }
    return sum;
  }

  private static BigDecimal unitMillis(String unit) {
    return BigDecimal.valueOf(
        switch (unit) {
          case "ms", "msec", "msecs", "millisecond", "milliseconds" -> 1;
          case "s", "sec", "secs", "second", "seconds" -> 1_000;
          case "m", "min", "mins", "minute", "minutes" -> 60_000;
          case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
          case "d", "day", "days" -> 86_400_000;
          case "w", "week", "weeks" -> 604_800_000;
          default -> throw new IllegalArgumentException("unknown time unit: " + unit);
        });
  }

  /**
   * Parses a size in bytes. As in PostgreSQL, a kilobyte is 1024 bytes, with or without the {@code
   * i}.
   */
  static long bytes(String text) {
    Matcher size = SIZE.matcher(normalize(text));
    if (!size.matches()) {
      throw new IllegalArgumentException("invalid size: " + text);
    }
    int shift =
        switch (size.group(2)) {
          case "", "b", "byte", "bytes" -> 0;
          case "k", "kb", "kib" -> 10;
          case "m", "mb", "mib" -> 20;
          case "g", "gb", "gib" -> 30;
          case "t", "tb", "tib" -> 40;
          default -> throw new IllegalArgumentException("unknown size unit: " + size.group(2));
        };
    return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1L << shift)).longValue();
  }

  /** Converts to lowercase NFKC and removes digit separators. */
  private static String normalize(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC)
        .strip()
        .toLowerCase(Locale.ROOT)
        .replaceAll("(?<=\\d)_(?=\\d)", "");
  }

  /** Thrown for ambiguous input. The message suggests how to write the likely value. */
  static final class AmbiguousValueException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    AmbiguousValueException(String suggestion) {
      super(suggestion);
    }
  }
}
