package io.kodama.feature.signin.session;

import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/** How many ways there are into an account: its password, accounts elsewhere, passkeys. */
public final class WaysIn {

  private static final Sql LOCK = Sql.of("identities", "lock_ways_in");
  private static final Sql COUNT = Sql.of("identities", "count_ways_in");

  private WaysIn() {}

  /** Holds the user, so that of two who take a way each, the second sees what the first left. */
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
