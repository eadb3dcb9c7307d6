package io.kodama.platform.jobs;

import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished items of a queue, including those that are leased or wait for a retry.
 *
 * @param oldest since when the oldest item has been waiting
 * @param nextDue the earliest time at which this process can claim an item
 */
public record Backlog(long size, @Nullable Instant oldest, @Nullable Instant nextDue) {

  public static final Backlog EMPTY = new Backlog(0, null, null);

  /** Reads a row that has the three components as its columns. */
  public static Backlog read(ResultSet row) throws SQLException {
    return new Backlog(
        row.getLong(1), SqlValues.instantOrNull(row, 2), SqlValues.instantOrNull(row, 3));
  }

  boolean isDueBy(Instant time) {
    return nextDue != null && !nextDue.isAfter(time);
  }
}
