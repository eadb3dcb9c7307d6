package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Deactivates many accounts in the caller's transaction. */
public final class AccountDeactivation {
  private static final Sql LOCK_ADMINS = Sql.of("lock_admins");
  private static final Sql DEACTIVATE_USERS = Sql.of("deactivate_users");

  private AccountDeactivation() {}

  /**
   * Returns the active administrators, oldest first, and locks their rows, so that no concurrent
   * transaction can demote them.
   */
  public static List<UserId> lockAdmins(Connection connection) throws SQLException {
    return LOCK_ADMINS.on(connection).all(row -> new UserId(row.getLong(1)));
  }

  /**
   * Deactivates users and revokes their credentials. If no administrator would remain, the oldest
   * one stays active.
   *
   * @param reason the detail of the audit log entries
   * @return the users that were active and are now deactivated
   */
  public static List<UserId> deactivateAll(
      Connection connection, Collection<UserId> users, Actor by, String reason, Instant now)
      throws SQLException {
    Set<UserId> selected = new HashSet<>(users);
    List<UserId> admins = lockAdmins(connection);
    if (!admins.isEmpty() && selected.containsAll(admins)) {
      selected.remove(admins.getFirst());
    }
    List<UserId> deactivated =
        DEACTIVATE_USERS
            .on(connection)
            .setLongs("user_ids", selected, UserId::value)
            .all(row -> new UserId(row.getLong(1)));
    CredentialRevocation.revokeAll(connection, deactivated, now);
    new AuditLogWriter(connection, by, now).addAll(Action.USER_DEACTIVATED, deactivated, reason);
    return deactivated;
  }
}
