package io.kodama.platform.db;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts between column values and Java values. */
public final class SqlValues {

  private static final long POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z").getEpochSecond();

  private SqlValues() {}

  public static String toColumnValue(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the case-insensitive comparison key of a name. */
  public static String nameKey(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  public static Instant instant(ResultSet row, int column) throws SQLException {
    return Objects.requireNonNull(instantOrNull(row, column));
  }

  public static Instant instant(ResultSet row, String label) throws SQLException {
    return instant(row, row.findColumn(label));
  }

  public static @Nullable Instant instantOrNull(ResultSet row, int column) throws SQLException {
    byte[] value = row.getBytes(column);
    if (value == null) {
      return null;
    }
    // The driver creates five objects to convert a time. A prepared statement returns it in binary,
    // whose first byte is 0 from 2000 to 4283. No text starts with that byte.
    if (value.length != Long.BYTES || value[0] != 0) {
      return row.getObject(column, OffsetDateTime.class).toInstant();
    }
    long micros = 0;
    for (byte part : value) {
      micros = (micros << Byte.SIZE) | Byte.toUnsignedInt(part);
    }
    return Instant.ofEpochSecond(POSTGRES_EPOCH + micros / 1_000_000, micros % 1_000_000 * 1000);
  }

  public static @Nullable Instant instantOrNull(ResultSet row, String label) throws SQLException {
    return instantOrNull(row, row.findColumn(label));
  }

  public static @Nullable Long longOrNull(ResultSet row, int column) throws SQLException {
    long value = row.getLong(column);
    return row.wasNull() ? null : value;
  }

  public static @Nullable Long longOrNull(ResultSet row, String label) throws SQLException {
    return longOrNull(row, row.findColumn(label));
  }

  public static OffsetDateTime toTimestamp(Instant instant) {
    return instant.atOffset(ZoneOffset.UTC);
  }
}
