package io.kodama.core.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Formats wire timestamps: RFC 3339 in UTC, with exactly three fractional digits, for the years 0
 * to 9999.
 */
public final class Timestamps {

  private static final int SECONDS_PER_DAY = 86_400;

  private Timestamps() {}

  /**
   * Formats a time as {@code 2026-01-31T23:59:59.999Z}. Hand-written for speed, because every
   * message and ack has one.
   */
  public static String format(Instant instant) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(instant.getEpochSecond(), SECONDS_PER_DAY));
    int second = Math.floorMod(instant.getEpochSecond(), SECONDS_PER_DAY);
    byte[] text = "0000-00-00T00:00:00.000Z".getBytes(StandardCharsets.ISO_8859_1);
    writeDigits(text, 3, date.getYear());
    writeDigits(text, 6, date.getMonthValue());
    writeDigits(text, 9, date.getDayOfMonth());
    writeDigits(text, 12, second / 3600);
    writeDigits(text, 15, second / 60 % 60);
    writeDigits(text, 18, second % 60);
    writeDigits(text, 22, instant.getNano() / 1_000_000);
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  /** Writes a number right-aligned, ending at the given index. */
  private static void writeDigits(byte[] text, int last, int number) {
    int at = last;
    for (int rest = number; rest > 0; rest /= 10) {
      text[at--] = (byte) ('0' + rest % 10);
    }
  }
}
