package io.kodama.model;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Parses times that come from a client. */
public final class Times {

  private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

  private Times() {}

  /**
   * Parses an RFC 3339 time. {@link Instant#parse} alone accepts years with ten digits, which
   * overflow in date arithmetic and in PostgreSQL. The offset may lack its colon, as in the queries
   * of generated Python clients.
   *
   * @return empty unless the text is a time in the years 0000 to 9999
   */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.of(Instant.parse(text.replaceFirst("([+-][0-9]{2})([0-9]{2})$", "$1:$2")))
          .filter(time -> !time.isBefore(FIRST) && time.isBefore(END));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
