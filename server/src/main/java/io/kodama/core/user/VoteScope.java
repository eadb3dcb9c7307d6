package io.kodama.core.user;

import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Keeps anonymous votes from a person who gains access to an account through an administrator. A
 * vote stores the account's current scope, and sessions share only the votes of that scope.
 */
public final class VoteScope {

  private static final Sql RENEW = Sql.of("renew_vote_scope");

  private VoteScope() {}

  /**
   * Starts a new scope. Call it in any transaction that adds a sign-in method without proof of an
   * existing one, after the change. If another sign-in method or a session remains, two people may
   * hold the account. It then has no scope, and each session sees only the votes that it has cast.
   */
  public static void renew(Connection connection, List<UserId> users) throws SQLException {
    RENEW.on(connection).setLongs("user_ids", users, UserId::value).run();
  }
}
