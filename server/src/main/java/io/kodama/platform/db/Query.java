package io.kodama.platform.db;

import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A prepared statement with named parameters. Set its parameters, run it and close it. */
public final class Query implements AutoCloseable {

  private final Sql sql;
  private final PreparedStatement statement;

  Query(Sql sql, PreparedStatement statement) {
    this.sql = sql;
    this.statement = statement;
  }

  /** Reads one row. */
  public interface RowMapper<T> {
    T read(ResultSet row) throws SQLException;
  }

  private interface Setter {
    void setAt(int index) throws SQLException;
  }

  private void set(String name, Setter setter) throws SQLException {
    List<Integer> indexes = sql.indexes().get(name);
    if (indexes == null) {
      throw new IllegalStateException("no parameter :" + name + " in " + sql.text());
    }
    for (int index : indexes) {
      setter.setAt(index);
    }
  }

  public void set(String name, long value) throws SQLException {
    set(name, index -> statement.setLong(index, value));
  }

  public void setOrNull(String name, @Nullable Long value) throws SQLException {
    set(name, index -> statement.setObject(index, value, Types.BIGINT));
  }

  public void set(String name, int value) throws SQLException {
    set(name, index -> statement.setInt(index, value));
  }

  public void set(String name, boolean value) throws SQLException {
    set(name, index -> statement.setBoolean(index, value));
  }

  public void set(String name, @Nullable String value) throws SQLException {
    set(name, index -> statement.setString(index, value));
  }

  public void set(String name, @Nullable Instant value) throws SQLException {
    set(
        name,
        index -> statement.setObject(index, value == null ? null : SqlValues.toTimestamp(value)));
  }

  public void set(String name, @Nullable LocalTime value) throws SQLException {
    set(name, index -> statement.setObject(index, value));
  }

  public void set(String name, ByteBuffer value) throws SQLException {
    byte[] bytes = new byte[value.remaining()];
    value.duplicate().get(bytes);
    set(name, index -> statement.setBytes(index, bytes));
  }

  // The driver sends Long[] and String[] in binary, but Object[] as text
  // that both sides must parse.

  public <T> void setLongs(String name, Collection<T> items, Function<T, @Nullable Long> value)
      throws SQLException {
    setArray(name, "bigint", items.stream().map(value).toArray(Long[]::new));
  }

  public <T> void setTexts(String name, Collection<T> items, Function<T, @Nullable String> value)
      throws SQLException {
    setArray(name, "text", items.stream().map(value).toArray(String[]::new));
  }

  public <T> void setUuids(String name, Collection<T> items, Function<T, UUID> value)
      throws SQLException {
    setArray(name, "uuid", items.stream().map(value).toArray());
  }

  public <T> void setTimes(String name, Collection<T> items, Function<T, @Nullable Instant> value)
      throws SQLException {
    setArray(
        name,
        "timestamptz",
        items.stream().map(value).map(time -> time == null ? null : time.toString()).toArray());
  }

  public <T> void setFlags(String name, Collection<T> items, Function<T, Boolean> value)
      throws SQLException {
    setArray(name, "boolean", items.stream().map(value).toArray(Boolean[]::new));
  }

  private void setArray(String name, String type, @Nullable Object[] values) throws SQLException {
    var array = statement.getConnection().createArrayOf(type, values);
    set(name, index -> statement.setArray(index, array));
  }

  public <T> List<T> all(RowMapper<T> reader) throws SQLException {
    try (ResultSet rows = statement.executeQuery()) {
      return read(rows, reader);
    }
  }

  public <T> Optional<T> one(RowMapper<T> reader) throws SQLException {
    try (ResultSet rows = statement.executeQuery()) {
      return rows.next() ? Optional.of(reader.read(rows)) : Optional.empty();
    }
  }

  /** Runs a statement without a result set and returns the number of changed rows. */
  public int update() throws SQLException {
    return statement.executeUpdate();
  }

  /** Runs combined statements and ignores their results. */
  public void run() throws SQLException {
    statement.execute();
  }

  /** Runs combined statements. Their results must be read in order. */
  public Results results() throws SQLException {
    boolean hasRows = statement.execute();
    while (!hasRows && statement.getUpdateCount() != -1) {
      hasRows = statement.getMoreResults();
    }
    return new Results();
  }

  /** The result sets of combined statements. Statements without a result set are skipped. */
  public final class Results {

    public <T> List<T> next(RowMapper<T> reader) throws SQLException {
      List<T> all;
      try (ResultSet rows = statement.getResultSet()) {
        all = read(rows, reader);
      }
      statement.getMoreResults();
      return all;
    }
  }

  private static <T> List<T> read(ResultSet rows, RowMapper<T> reader) throws SQLException {
    List<T> all = new ArrayList<>();
    while (rows.next()) {
      all.add(reader.read(rows));
    }
    return all;
  }

  @Override
  public void close() throws SQLException {
    statement.close();
  }
}
