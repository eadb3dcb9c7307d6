package io.kodama.feature.signin;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.core.user.VoteScope;
import io.kodama.feature.invitations.InviteRedemption;
import io.kodama.feature.invitations.InvitedAccount;
import io.kodama.feature.signin.RegistrationGrant.Invited;
import io.kodama.feature.signin.session.SignInMethods;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Sets the first password of an imported account with an invitation to its email address. Only the
 * owner of that address has seen the code, as with an emailed password reset link.
 */
record AccountClaimStore(ChatDatabase database) {

  /** Returns the account that the invitation can claim now. */
  Optional<User> find(Invited grant, Instant now) {
    return database.autocommit(
        "find a claimable account",
        connection -> claimable(InviteRedemption.find(connection, grant.code(), now), grant));
  }

  /**
   * Sets the password, joins the invitation's rooms and uses it up, in one transaction.
   *
   * @param address the client's address
   * @return the joined rooms; empty if the invitation cannot claim this account
   */
  Optional<List<RoomId>> claim(
      Invited grant, UserId user, String passwordHash, String address, Instant now) {
    return database.transact(
        "claim an imported account",
        connection -> {
          // The lock keeps the account's address, roles and sign-in methods from changing.
          SignInMethods.lockAndCount(connection, user);
          Optional<InviteRedemption> invite = InviteRedemption.lock(connection, grant.code(), now);
          if (claimable(invite, grant).filter(found -> found.userId().equals(user)).isEmpty()) {
            return Optional.empty();
          }
          setPassword(connection, user, passwordHash, now);
          new AuditLogWriter(connection, new Actor(user, null, address), now)
              .add(Action.ACCOUNT_CLAIMED, user.toString(), "invitation " + invite.get().id());
          invite.get().recordUse(user);
          return Optional.of(invite.get().join(user, now));
        });
  }

  private static void setPassword(Connection connection, UserId user, String hash, Instant now)
      throws SQLException {
    UserStore.changePassword(connection, user, hash, Credential.NONE, now);
    VoteScope.renew(connection, List.of(user));
  }

  private static Optional<User> claimable(Optional<InviteRedemption> invite, Invited grant)
      throws SQLException {
    return invite.isPresent() && invite.get().allowsRegistration(grant.policy())
        ? invite.get().account().filter(InvitedAccount::claimable).map(InvitedAccount::user)
        : Optional.empty();
  }
}
