package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.StoreEvent;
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

/** Deactivates and reactivates many accounts in the caller's transaction. */
public final class AccountDeactivation {
  private static final Sql LOCK_ADMINS = Sql.of("lock_admins");
  private static final Sql DEACTIVATE_USERS = Sql.of("deactivate_users");
  private static final Sql ADD_SOURCE = Sql.of("add_source");
  private static final Sql REACTIVATE_USERS = Sql.of("reactivate_users");
  private static final Sql REMOVE_SOURCE = Sql.of("remove_source");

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
   * one stays active. A user who is already deactivated gains the source.
   *
   * @param reason the detail of the audit log entries
   * @return the users that were active and are now deactivated
   */
  public static List<UserId> deactivateAll(
      Connection connection,
      Collection<UserId> users,
      DeactivationSource source,
      Actor by,
      String reason,
      Instant now)
      throws SQLException {
    Set<UserId> selected = new HashSet<>(users);
    List<UserId> admins = lockAdmins(connection);
    if (!admins.isEmpty() && selected.containsAll(admins)) {
      selected.remove(admins.getFirst());
    }
    List<UserId> deactivated = update(DEACTIVATE_USERS, connection, selected, source);
    new StoreEvent.AccessChanged(deactivated).publish(connection);
    CredentialRevocation.revokeAll(connection, deactivated, now);
    AuditLogWriter audit = new AuditLogWriter(connection, by, now);
    audit.addAll(Action.USER_DEACTIVATED, deactivated, reason);
    audit.addAll(Action.USER_CHANGED, update(ADD_SOURCE, connection, selected, source), reason);
    return deactivated;
  }

  /**
   * Removes one source, and reactivates the users who have no other. Credentials that were issued
   * during the deactivation stay invalid.
   */
  public static void reactivateAll(
      Connection connection,
      Collection<UserId> users,
      DeactivationSource source,
      Actor by,
      String reason,
      Instant now)
      throws SQLException {
    lockAdmins(connection); // serializes all changes of status
    List<UserId> reactivated = update(REACTIVATE_USERS, connection, users, source);
    new StoreEvent.AccessChanged(reactivated).publish(connection);
    CredentialRevocation.revokeAll(connection, reactivated, now);
    AuditLogWriter audit = new AuditLogWriter(connection, by, now);
    audit.addAll(Action.USER_REACTIVATED, reactivated, reason);
    audit.addAll(Action.USER_CHANGED, update(REMOVE_SOURCE, connection, users, source), reason);
  }

  private static List<UserId> update(
      Sql sql, Connection connection, Collection<UserId> users, DeactivationSource source)
      throws SQLException {
    return sql.on(connection)
        .setLongs("user_ids", users, UserId::value)
        .set("source", source)
        .all(row -> new UserId(row.getLong(1)));
  }
}
