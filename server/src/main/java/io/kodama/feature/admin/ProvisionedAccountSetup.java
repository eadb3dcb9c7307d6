package io.kodama.feature.admin;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.store.Actor;
import io.kodama.core.user.ApplicationUserStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.UserId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Gives the accounts that an application creates their email addresses and default channels, and
 * marks the managed ones.
 */
record ProvisionedAccountSetup(Map<UserId, String> emails, Set<UserId> managed, Actor by)
    implements UserStore.AccountSetup {
  @Override
  public void run(
      Connection connection, Collection<UserId> users, AuditLogWriter audit, Instant now)
      throws SQLException {
    for (UserId user : users) {
      String email = emails.get(user);
      if (email != null) {
        UserAdminStore.setEmail(connection, user, email, by, now);
      }
    }
    ApplicationUserStore.setManaged(connection, users.stream().filter(managed::contains).toList());
    DefaultChannels.join(connection, users, audit, now);
  }
}
