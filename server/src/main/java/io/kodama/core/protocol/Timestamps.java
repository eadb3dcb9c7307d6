package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.UTF8JsonGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Formats wire timestamps: RFC 3339 in UTC, with exactly three fractional digits, for the years 0
 * to 9999.
 */
public final class Timestamps {

  static final int LENGTH = 24;

  private static final byte[] ZEROS =
      "0000-00-00T00:00:00.000Z".getBytes(StandardCharsets.ISO_8859_1);
  private static final int SECONDS_PER_DAY = 86_400;

  private Timestamps() {}

  /**
   * Formats a time as {@code 2026-01-31T23:59:59.999Z}. Hand-written for speed, because every
   * message and ack has one.
   */
  public static String format(Instant instant) {
    byte[] text = new byte[LENGTH];
    write(instant, text, 0);
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  /** Writes a time as a JSON string. */
  public static void write(JsonGenerator json, Instant instant) throws IOException {
    if (json instanceof UTF8JsonGenerator) {
      byte[] text = new byte[LENGTH];
      write(instant, text, 0);
      json.writeRawUTF8String(text, 0, text.length);
    } else {
      json.writeString(format(instant));
    }
  }

  /** Writes the {@link #LENGTH} bytes of a formatted time at an offset. */
  static void write(Instant instant, byte[] text, int offset) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(instant.getEpochSecond(), SECONDS_PER_DAY));
    int second = Math.floorMod(instant.getEpochSecond(), SECONDS_PER_DAY);
    System.arraycopy(ZEROS, 0, text, offset, LENGTH);
    writeDigits(text, offset + 3, date.getYear());
    writeDigits(text, offset + 6, date.getMonthValue());
    writeDigits(text, offset + 9, date.getDayOfMonth());
    writeDigits(text, offset + 12, second / 3600);
    writeDigits(text, offset + 15, second / 60 % 60);
    writeDigits(text, offset + 18, second % 60);
    writeDigits(text, offset + 22, instant.getNano() / 1_000_000);
  }

  /** Writes a number right-aligned, ending at the given index. */
  private static void writeDigits(byte[] text, int last, int number) {
    int at = last;
    for (int rest = number; rest > 0; rest /= 10) {
      text[at--] = (byte) ('0' + rest % 10);
    }
  }
}
