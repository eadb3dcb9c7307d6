package io.kodama.platform.db;

import org.jspecify.annotations.Nullable;

/**
 * The exclusive upper bound of a page that is ordered by time and then ID, both descending. The ID
 * alone does not give that order, because an imported message has a new ID and an old time.
 *
 * @param millis since the epoch. Null in a cursor of 0.3.0, which continues with the lower IDs.
 */
public record TimeCursor(long id, @Nullable Long millis) {

  /** The end of the year 9999. */
  private static final long MAX_MILLIS = 253_402_300_799_999L;

  /** The start of the year 1. */
  private static final long MIN_MILLIS = -62_135_596_800_000L;

  private static final TimeCursor FIRST_PAGE = new TimeCursor(Long.MAX_VALUE, MAX_MILLIS);

  /**
   * Parses the result of {@link #encode}. Null is the first page.
   *
   * @throws UnknownCursorException for any other text
   */
  public static TimeCursor parse(@Nullable String cursor) {
    if (cursor == null) {
      return FIRST_PAGE;
    }
    String[] parts = cursor.split("_", 2);
    long id = KeysetPagination.upperBound(parts[0]);
    if (parts.length == 1) {
      return new TimeCursor(id, null);
    }
    if (!parts[1].matches("-?\\d{1,18}")) {
      throw new UnknownCursorException();
    }
    return new TimeCursor(id, Math.clamp(Long.parseLong(parts[1]), MIN_MILLIS, MAX_MILLIS));
  }

  /** Returns the bound on the time, which excludes nothing if the cursor has none. */
  public long maxMillis() {
    return millis == null ? MAX_MILLIS : millis;
  }

  public String encode() {
    return millis == null ? Long.toString(id) : id + "_" + millis;
  }
}
