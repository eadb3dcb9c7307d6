package io.kodama.core.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;

/** Times on the wire: RFC 3339, UTC, exactly milliseconds, years 0 to 9999. */
public final class Timestamps {

  private static final int DAY = 86_400;

  private Timestamps() {}

  /** As {@code 2026-01-31T23:59:59.999Z}; by hand, because every message and every ack has one. */
  public static String format(Instant instant) {
    LocalDate date = LocalDate.ofEpochDay(Math.floorDiv(instant.getEpochSecond(), DAY));
    int second = Math.floorMod(instant.getEpochSecond(), DAY);
    byte[] text = "0000-00-00T00:00:00.000Z".getBytes(StandardCharsets.ISO_8859_1);
    digits(text, 3, date.getYear());
    digits(text, 6, date.getMonthValue());
    digits(text, 9, date.getDayOfMonth());
    digits(text, 12, second / 3600);
    digits(text, 15, second / 60 % 60);
    digits(text, 18, second % 60);
    digits(text, 22, instant.getNano() / 1_000_000);
    return new String(text, StandardCharsets.ISO_8859_1);
  }

  /** Writes a number so that it ends at that place. */
  private static void digits(byte[] text, int last, int number) {
    int at = last;
    for (int rest = number; rest > 0; rest /= 10) {
      text[at--] = (byte) ('0' + rest % 10);
    }
  }
}
