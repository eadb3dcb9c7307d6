package io.kodama.feature.admin;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.feature.users.UsernameStore;
import io.kodama.model.UserId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;

/**
 * Gives the accounts of an application their usernames and email addresses, and new ones the
 * default channels.
 */
record ProvisionedAccountSetup(UsernameStore usernames, Actor by)
    implements UserStore.AccountSetup {
  @Override
  public void changeUsername(Connection connection, UserId user, String username)
      throws SQLException {
    usernames.change(connection, user, username, by, false);
  }

  @Override
  public void run(
      Connection connection,
      Collection<UserId> created,
      Map<UserId, String> emails,
      AuditLogWriter audit,
      Instant now)
      throws SQLException {
    for (Map.Entry<UserId, String> email : emails.entrySet()) {
      UserAdminStore.setEmail(connection, email.getKey(), email.getValue(), by, now);
    }
    DefaultChannels.join(connection, created, audit, now);
  }
}
