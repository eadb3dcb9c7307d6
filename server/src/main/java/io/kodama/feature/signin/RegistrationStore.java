package io.kodama.feature.signin;

import io.kodama.core.audit.AuditLog;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.invitations.InviteUse;
import io.kodama.feature.signin.oidc.IdentityStore;
import io.kodama.feature.signin.oidc.IdentityStore.NewIdentity;
import io.kodama.feature.signin.passkey.PasskeyStore;
import io.kodama.feature.signin.passkey.PasskeyStore.NewPasskey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates an account together with its first sign-in method and its invitation, in one transaction.
 */
public final class RegistrationStore {
  private static final Sql LOCK_FIRST = Sql.of("users", "lock_first_user");

  private static final Sql IS_UNCLAIMED = Sql.of("users", "is_unclaimed");

  private static final Sql SET_EMAIL = Sql.of("users", "set_email");

  private final PostgresDatabase database;

  public RegistrationStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Creates a user. The first user of a server without an administrator becomes its administrator.
   * A rejection changes nothing.
   *
   * @param identity the external identity to link, or null
   * @param passkey the passkey to register, or null
   */
  public Admission.Outcome create(
      NewUser user,
      @Nullable NewIdentity identity,
      @Nullable NewPasskey passkey,
      Admission admission,
      Actor by) {
    return database.transact(
        "create user",
        connection -> {
          try (Query statement = LOCK_FIRST.on(connection)) {
            statement.run();
          }
          if (identity != null
              && IdentityStore.find(connection, identity.issuer(), identity.subject())
                  .isPresent()) {
            return new Admission.Outcome.IdentityTaken();
          }
          return switch (admission) {
            case Admission.Open() -> created(connection, user, identity, passkey, by, null);
            case Admission.First() ->
                isUnclaimed(connection)
                    ? created(connection, user, identity, passkey, by, null)
                    : new Admission.Outcome.NotAdmitted();
            case Admission.Invited(TokenHash code, boolean adminsOnly) -> {
              Optional<InviteUse> invite =
                  InviteUse.lock(connection, code, user.now())
                      .filter(found -> found.admits(adminsOnly));
              yield invite.isPresent()
                  ? created(connection, user, identity, passkey, by, invite.get())
                  : new Admission.Outcome.NotAdmitted();
            }
          };
        });
  }

  private static Admission.Outcome created(
      Connection connection,
      NewUser user,
      @Nullable NewIdentity identity,
      @Nullable NewPasskey passkey,
      Actor by,
      @Nullable InviteUse invite)
      throws SQLException {
    Optional<User> created =
        UserStore.insert(connection, user, identity != null || passkey != null);
    if (created.isEmpty()) {
      return new Admission.Outcome.NameTaken();
    }
    if (identity != null
        && !IdentityStore.insert(connection, user.userId(), identity, user.now())) {
      throw new IllegalStateException("linked to somebody else at this moment; try again");
    }
    if (passkey != null && !PasskeyStore.insert(connection, user.userId(), passkey, user.now())) {
      throw new IllegalStateException("this passkey is somebody else's");
    }
    List<RoomId> rooms = List.of();
    if (invite != null) {
      rooms = invite.join(user.userId(), user.now());
      invite.count(user.userId());
      if (invite.email() != null) {
        try (Query statement = SET_EMAIL.on(connection)) {
          statement.set("email", invite.email());
          statement.set("user_id", user.userId().value());
          statement.update();
        }
      }
    }
    new AuditLog(connection, by, user.now())
        .add(
            Action.USER_REGISTERED,
            user.userId().toString(),
            invite == null ? null : "invitation " + invite.id());
    return new Admission.Outcome.Created(created.get(), rooms);
  }

  private static boolean isUnclaimed(Connection connection) throws SQLException {
    try (Query statement = IS_UNCLAIMED.on(connection)) {
      return statement.one(row -> row.getBoolean(1)).orElseThrow();
    }
  }

  /** Returns whether a registration grant is currently valid. */
  public boolean admits(Admission admission, Instant now) {
    return switch (admission) {
      case Admission.Open() -> true;
      case Admission.First() ->
          database.autocommit(
              "see whether somebody administers the server", RegistrationStore::isUnclaimed);
      case Admission.Invited(TokenHash code, boolean adminsOnly) ->
          database.autocommit(
              "see whether an invitation is good",
              connection ->
                  InviteUse.find(connection, code, now)
                      .filter(invite -> invite.admits(adminsOnly))
                      .isPresent());
    };
  }

  /** Creates a user without an external identity or a passkey. */
  public Admission.Outcome create(NewUser user, Admission admission, Actor by) {
    return create(user, null, null, admission, by);
  }
}
