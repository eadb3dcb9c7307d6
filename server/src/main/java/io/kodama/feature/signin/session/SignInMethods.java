package io.kodama.feature.signin.session;

import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Counts an account's sign-in methods: its local or directory password, external identities and
 * passkeys.
 */
public final class SignInMethods {

  private static final Sql LOCK_SIGN_IN_METHODS = Sql.of("lock_sign_in_methods");
  private static final Sql COUNT_SIGN_IN_METHODS = Sql.of("count_sign_in_methods");

  private SignInMethods() {}

  /**
   * Locks the user's row and returns the count, so that the second of two concurrent removals sees
   * the result of the first.
   */
  public static int lockAndCount(Connection connection, UserId user) throws SQLException {
    LOCK_SIGN_IN_METHODS.on(connection).set("user_id", user).one(row -> row.getLong(1));
    return COUNT_SIGN_IN_METHODS
        .on(connection)
        .set("user_id", user)
        .one(row -> row.getInt(1))
        .orElse(0);
  }
}
