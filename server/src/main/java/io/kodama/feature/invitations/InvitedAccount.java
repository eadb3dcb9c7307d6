package io.kodama.feature.invitations;

import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The active account that has the address of an email invitation. Only the recipient may learn of
 * it.
 *
 * @param claimable whether the invitation can set the account's first password
 */
public record InvitedAccount(User user, boolean claimable) {

  private static final Sql FIND = Sql.of("find_invited_account");

  static Optional<InvitedAccount> find(Connection connection, @Nullable String email)
      throws SQLException {
    return email == null
        ? Optional.empty()
        : FIND.on(connection)
            .set("email", email)
            .one(row -> new InvitedAccount(UserStore.readUser(row), row.getBoolean("claimable")));
  }
}
