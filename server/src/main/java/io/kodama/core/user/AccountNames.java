package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The names and the email address of a user before a change, for the audit log. All are null for an
 * unknown user.
 */
public record AccountNames(
    UserId user, @Nullable String username, @Nullable String displayName, @Nullable String email) {

  private static final Sql LOCK_NAMES = Sql.of("lock_names");

  public static AccountNames lock(Connection connection, UserId user) throws SQLException {
    return LOCK_NAMES
        .on(connection)
        .set("user_id", user)
        .one(row -> new AccountNames(user, row.getString(1), row.getString(2), row.getString(3)))
        .orElse(new AccountNames(user, null, null, null));
  }

  /** Returns an event with the differences between these names and the stored ones. */
  public AuditEvent changes(Connection connection, Action action) throws SQLException {
    AccountNames now = lock(connection, user);
    return action
        .on(user)
        .changed("username", username, now.username)
        .changed("display_name", displayName, now.displayName)
        .changed("email", email, now.email);
  }
}
