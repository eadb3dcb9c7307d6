package io.kodama.platform.db;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The keys and values of the table {@code installation}. Thread-safe and blocking. */
public final class InstallationValues {

  private static final Sql FIND = Sql.of("find_value");
  private static final Sql GET_OR_SET = Sql.of("get_or_set_value");
  private static final Sql ADD = Sql.of("add_key");
  private static final Sql DELETE = Sql.of("delete_keys");

  private final Database database;
  private final Map<String, String> constants = new ConcurrentHashMap<>();

  InstallationValues(Database database) {
    this.database = database;
  }

  /** Returns the value that is stored for a key, if any. */
  public Optional<String> find(String key) {
    return database.query(FIND).set("key", key).one(row -> row.getString(1));
  }

  /** Like {@link #find}, for a value that never changes. It is cached once found. */
  public Optional<String> findConstant(String key) {
    if (!constants.containsKey(key)) {
      find(key).ifPresent(value -> constants.put(key, value));
    }
    return Optional.ofNullable(constants.get(key));
  }

  /** Stores a value for a key unless one exists, and returns the stored value. */
  public String getOrSet(String key, String value) {
    return database
        .query(GET_OR_SET)
        .set("key", key)
        .set("value", value)
        .single(row -> row.getString(1));
  }

  /** Adds a key without a value, in the caller's transaction. */
  public static void add(Connection connection, String key) throws SQLException {
    ADD.on(connection).set("key", key).update();
  }

  /** Deletes the keys that have a prefix, in the caller's transaction. */
  public static void deleteAll(Connection connection, String prefix) throws SQLException {
    DELETE.on(connection).set("prefix", prefix).update();
  }
}
