package io.kodama.feature.signin;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.store.Actor;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.invitations.InvitationPolicy;
import io.kodama.feature.invitations.InviteRedemption;
import io.kodama.feature.signin.oidc.AccountMatchStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.NewIdentity;
import io.kodama.feature.signin.passkey.PasskeyStore;
import io.kodama.feature.signin.passkey.PasskeyStore.NewPasskey;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates an account together with its first sign-in method and its invitation, in one transaction.
 */
public record RegistrationStore(ChatDatabase database) {
  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql LOCK_FIRST = Sql.of("lock_first_user");

  private static final Sql HAS_NO_ADMIN = Sql.of("has_no_admin");

  private static final Sql SET_EMAIL = Sql.of("set_email");

  /**
   * Creates a user. The first user of a server without an administrator becomes its administrator,
   * so a request must pass {@link SetupGuard} first. A rejection changes nothing.
   *
   * @param identity the external identity to link, or null
   * @param passkey the passkey to register, or null
   */
  public RegistrationGrant.Outcome create(
      NewUser user,
      @Nullable NewIdentity identity,
      @Nullable NewPasskey passkey,
      RegistrationGrant grant,
      Actor by) {
    return database.transact(
        "create user",
        connection -> {
          LOCK_FIRST.on(connection).run();
          if (identity != null
              && ExternalIdentityStore.find(connection, identity.issuer(), identity.subject())
                  .isPresent()) {
            return new RegistrationGrant.Outcome.IdentityTaken();
          }
          return switch (grant) {
            case RegistrationGrant.Open() ->
                register(connection, user, identity, passkey, by, null);
            case RegistrationGrant.FirstUser(String email) -> {
              if (!hasNoAdmin(connection)) {
                yield new RegistrationGrant.Outcome.NotAllowed();
              }
              var outcome = register(connection, user, identity, passkey, by, null);
              if (outcome instanceof RegistrationGrant.Outcome.Created) {
                setEmail(connection, user, email);
              }
              yield outcome;
            }
            case RegistrationGrant.Invited(TokenHash code, InvitationPolicy policy) -> {
              Optional<InviteRedemption> invite =
                  InviteRedemption.lock(connection, code, user.now())
                      .filter(found -> found.allowsRegistration(policy));
              if (invite.isPresent() && invite.get().forbidsUsername(policy, user.username())) {
                yield new RegistrationGrant.Outcome.NameTaken();
              }
              yield invite.isPresent()
                  ? register(connection, user, identity, passkey, by, invite.get())
                  : new RegistrationGrant.Outcome.NotAllowed();
            }
          };
        });
  }

  private static RegistrationGrant.Outcome register(
      Connection connection,
      NewUser user,
      @Nullable NewIdentity identity,
      @Nullable NewPasskey passkey,
      Actor by,
      @Nullable InviteRedemption invite)
      throws SQLException {
    if (invite != null && AccountMatchStore.hasActiveAccount(connection, invite.email())) {
      return new RegistrationGrant.Outcome.AccountExists();
    }
    boolean canSignIn = user.passwordHash() != null || identity != null || passkey != null;
    boolean guest = invite != null && invite.guestTerms().guest();
    Optional<User> created = UserStore.insert(connection, user, canSignIn && !guest);
    if (created.isEmpty()) {
      return new RegistrationGrant.Outcome.NameTaken();
    }
    if (identity != null
        && !ExternalIdentityStore.insert(connection, user.userId(), identity, user.now())) {
      throw new IllegalStateException(
          "The external identity was concurrently linked to another user");
    }
    if (passkey != null && !PasskeyStore.insert(connection, user.userId(), passkey, user.now())) {
      throw new IllegalStateException("The passkey belongs to another user");
    }
    if (created.get().admin()) {
      SetupCodeStore.deleteAll(connection);
    }
    List<RoomId> rooms = new ArrayList<>();
    if (invite != null) {
      AccountAccess.write(
          connection, Map.of(user.userId(), invite.guestTerms().accessFrom(user.now())));
      DefaultChannels.lockWith(connection, invite.roomIds());
      rooms.addAll(invite.join(user.userId(), user.now()));
      invite.recordUse(user.userId());
      setEmail(connection, user, invite.email());
    }
    AuditLogWriter audit = new AuditLogWriter(connection, by, user.now());
    rooms.addAll(DefaultChannels.join(connection, List.of(user.userId()), audit, user.now()));
    audit.add(
        Action.USER_REGISTERED,
        user.userId().toString(),
        invite == null ? null : "invitation " + invite.id());
    return new RegistrationGrant.Outcome.Created(created.get(), rooms);
  }

  private static void setEmail(Connection connection, NewUser user, @Nullable String email)
      throws SQLException {
    if (email != null) {
      Query update = SET_EMAIL.on(connection).set("email", email).set("user_id", user.userId());
      new StoreEvent.UsersChanged(StoreEvent.changedUsers(update)).publish(connection);
    }
  }

  static boolean hasNoAdmin(Connection connection) throws SQLException {
    return HAS_NO_ADMIN.on(connection).single(row -> row.getBoolean(1));
  }

  /** Returns whether a registration grant is currently valid. */
  public boolean isGrantValid(RegistrationGrant grant, Instant now) {
    return switch (grant) {
      case RegistrationGrant.Open() -> true;
      case RegistrationGrant.FirstUser _ ->
          database.autocommit(
              "check whether an administrator exists", RegistrationStore::hasNoAdmin);
      case RegistrationGrant.Invited(TokenHash code, InvitationPolicy policy) ->
          database.autocommit(
              "validate invitation",
              connection ->
                  InviteRedemption.find(connection, code, now)
                      .filter(invite -> invite.allowsRegistration(policy))
                      .isPresent());
    };
  }

  /** Returns whether a grant is a valid invitation for a guest. */
  boolean invitesGuest(RegistrationGrant grant, Instant now) {
    return grant instanceof RegistrationGrant.Invited invited
        && database.autocommit(
            "validate invitation",
            connection ->
                InviteRedemption.find(connection, invited.code(), now)
                    .filter(invite -> invite.guestTerms().guest())
                    .isPresent());
  }

  /** Creates a user without an external identity or a passkey. */
  public RegistrationGrant.Outcome create(NewUser user, RegistrationGrant grant, Actor by) {
    return create(user, null, null, grant, by);
  }
}
