package io.kodama.platform.db;

import io.kodama.model.FileId;
import io.kodama.model.MessageId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The values of a statement's named parameters. They are bound only when the statement runs, so an
 * instance holds no JDBC resources. Not thread-safe.
 *
 * @param <Q> the type that the setters return for chaining
 */
public abstract sealed class SqlParameters<Q> permits Query, PooledQuery {

  final Sql sql;
  private final Map<String, Binding> bindings = new HashMap<>();

  SqlParameters(Sql sql) {
    this.sql = sql;
  }

  abstract Q self();

  private interface Binding {
    void bind(PreparedStatement statement, List<Integer> indexes) throws SQLException;
  }

  private interface Setter {
    void set(PreparedStatement statement, int index) throws SQLException;
  }

  private Q put(String name, Binding binding) {
    if (!sql.indexes().containsKey(name)) {
      throw new IllegalStateException("no parameter :" + name + " in " + sql.text());
    }
    bindings.put(name, binding);
    return self();
  }

  private Q setEach(String name, Setter setter) {
    return put(
        name,
        (statement, indexes) -> {
          for (int index : indexes) {
            setter.set(statement, index);
          }
        });
  }

  public Q set(String name, long value) {
    return setEach(name, (statement, index) -> statement.setLong(index, value));
  }

  public Q set(String name, int value) {
    return setEach(name, (statement, index) -> statement.setInt(index, value));
  }

  public Q set(String name, boolean value) {
    return setEach(name, (statement, index) -> statement.setBoolean(index, value));
  }

  public Q set(String name, @Nullable String value) {
    return setEach(name, (statement, index) -> statement.setString(index, value));
  }

  public Q set(String name, @Nullable Instant value) {
    OffsetDateTime time = value == null ? null : SqlValues.toTimestamp(value);
    return setEach(name, (statement, index) -> statement.setObject(index, time));
  }

  public Q set(String name, @Nullable LocalTime value) {
    return setEach(name, (statement, index) -> statement.setObject(index, value));
  }

  public Q set(String name, ByteBuffer value) {
    byte[] bytes = new byte[value.remaining()];
    value.duplicate().get(bytes);
    return setEach(name, (statement, index) -> statement.setBytes(index, bytes));
  }

  /** Sets a parameter to the constant's name in lowercase. */
  public Q set(String name, Enum<?> value) {
    return set(name, SqlValues.toColumnValue(value));
  }

  public Q set(String name, UserId id) {
    return set(name, id.value());
  }

  public Q set(String name, RoomId id) {
    return set(name, id.value());
  }

  public Q set(String name, MessageId id) {
    return set(name, id.value());
  }

  public Q set(String name, FileId id) {
    return set(name, id.value());
  }

  public Q setOrNull(String name, @Nullable Long value) {
    return setEach(name, (statement, index) -> statement.setObject(index, value, Types.BIGINT));
  }

  // The driver sends Long[] and String[] in binary, but Object[] as text
  // that both sides must parse.

  public <T> Q setLongs(String name, Collection<T> items, Function<T, @Nullable Long> value) {
    return setArray(name, "bigint", items.stream().map(value).toArray(Long[]::new));
  }

  public <T> Q setTexts(String name, Collection<T> items, Function<T, @Nullable String> value) {
    return setArray(name, "text", items.stream().map(value).toArray(String[]::new));
  }

  public <T> Q setUuids(String name, Collection<T> items, Function<T, UUID> value) {
    return setArray(name, "uuid", items.stream().map(value).toArray());
  }

  public <T> Q setTimes(String name, Collection<T> items, Function<T, @Nullable Instant> value) {
    return setArray(
        name,
        "timestamptz",
        items.stream().map(value).map(time -> time == null ? null : time.toString()).toArray());
  }

  public <T> Q setFlags(String name, Collection<T> items, Function<T, Boolean> value) {
    return setArray(name, "boolean", items.stream().map(value).toArray(Boolean[]::new));
  }

  private Q setArray(String name, String type, @Nullable Object[] values) {
    return put(
        name,
        (statement, indexes) -> {
          Array array = statement.getConnection().createArrayOf(type, values);
          for (int index : indexes) {
            statement.setArray(index, array);
          }
        });
  }

  /** Returns a query on a connection with the values that have been set so far. */
  Query copyTo(Connection connection) {
    Query query = sql.on(connection);
    SqlParameters<Query> copy = query;
    copy.bindings.putAll(bindings);
    return query;
  }

  void bindTo(PreparedStatement statement) throws SQLException {
    for (Map.Entry<String, List<Integer>> parameter : sql.indexes().entrySet()) {
      Binding binding = bindings.get(parameter.getKey());
      if (binding != null) { // the driver reports a missing value
        binding.bind(statement, parameter.getValue());
      }
    }
  }
}
