package io.kodama.feature.signin.session;

import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** Counts an account's sign-in methods: its password, external identities and passkeys. */
public final class WaysIn {

  private static final Sql LOCK = Sql.of("identities", "lock_ways_in");
  private static final Sql COUNT = Sql.of("identities", "count_ways_in");

  private WaysIn() {}

  /**
   * Locks the user's row and returns the count, so that the second of two concurrent removals sees
   * the result of the first.
   */
  public static int lock(Connection connection, UserId user) throws SQLException {
    try (Query statement = LOCK.on(connection)) {
      statement.set("user_id", user.value());
      statement.one(row -> row.getLong(1));
    }
    try (Query statement = COUNT.on(connection)) {
      statement.set("user_id", user.value());
      return statement.one(row -> row.getInt(1)).orElse(0);
    }
  }
}
