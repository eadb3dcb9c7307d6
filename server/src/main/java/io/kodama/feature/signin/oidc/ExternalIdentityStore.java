package io.kodama.feature.signin.oidc;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.core.user.VoteScope;
import io.kodama.feature.signin.session.SignInMethods;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The external identities that are linked to accounts for single sign-on. Issuer and subject
 * identify an identity permanently; names and email addresses at the identity provider can be
 * reassigned.
 */
public record ExternalIdentityStore(ChatDatabase database) {

  /** The maximum number of identities per user. */
  public static final int MAX_IDENTITIES_PER_USER = 20;

  private static final Sql FIND = Sql.of("find_identity");
  private static final Sql INSERT = Sql.of("insert_identity");
  private static final Sql LIST_IDENTITIES = Sql.of("list_identities");
  private static final Sql LIST_ISSUERS = Sql.of("list_issuers");
  private static final Sql HAS_PENDING_SUBJECTS = Sql.of("has_pending_subjects");
  private static final Sql RECORD_IDENTITY_USE = Sql.of("record_identity_use");
  private static final Sql DELETE = Sql.of("delete_identity");
  private static final Sql REVOKE_OTHER_SESSIONS = Sql.of("revoke_other_sessions_of_provider");
  private static final Sql SET_EMAIL = Sql.of("set_email_if_none");
  private static final Sql FIND_ACTIVE_USER = Sql.of("find_active_user");

  private static final Sql INSERT_PENDING_LINK = Sql.of("insert_pending_link");
  private static final Sql LIST_PENDING_LINKS = Sql.of("list_pending_links");
  private static final Sql FIND_PENDING_LINK_USER = Sql.of("find_pending_link_user");
  private static final Sql CLAIM_PENDING_LINK = Sql.of("claim_pending_link");
  private static final Sql DELETE_PENDING_LINK = Sql.of("delete_pending_link");

  public Optional<Link> find(String issuer, String subject) {
    return database.autocommit("find an identity", connection -> find(connection, issuer, subject));
  }

  public static Optional<Link> find(Connection connection, String issuer, String subject)
      throws SQLException {
    return FIND.on(connection)
        .set("issuer", issuer)
        .set("subject", subject)
        .one(
            row ->
                new Link(
                    row.getLong("identity_id"),
                    UserStore.readUser(row),
                    row.getBoolean("gave_admin")));
  }

  /** Inserts an identity. Returns whether it was newly linked to the user. */
  public static boolean insert(
      Connection connection, UserId user, NewIdentity identity, Instant now) throws SQLException {
    boolean inserted =
        INSERT
            .on(connection)
            .set("identity_id", identity.id())
            .set("issuer", identity.issuer())
            .set("subject", identity.subject())
            .set("user_id", user)
            .set("provider", identity.provider())
            .set("label", identity.label())
            .set("now", now)
            .updateAny();
    if (!inserted) {
      return false;
    }
    if (identity.email() != null) {
      Query update = SET_EMAIL.on(connection).set("email", identity.email()).set("user_id", user);
      new StoreEvent.UsersChanged(StoreEvent.changedUsers(update)).publish(connection);
    }
    return true;
  }

  /** Links an external identity to a user's account. */
  public LinkResult link(UserId user, NewIdentity identity, Actor by, Instant now) {
    return database.transact(
        "link an identity",
        connection -> {
          SignInMethods.lockAndCount(connection, user);
          if (list(connection, user).size() >= MAX_IDENTITIES_PER_USER) {
            return LinkResult.TOO_MANY;
          }
          if (insert(connection, user, identity, now)) {
            new AuditLogWriter(connection, by, now)
                .add(Action.IDENTITY_LINKED, user.toString(), identity.provider());
            return LinkResult.DONE;
          }
          return find(connection, identity.issuer(), identity.subject())
                  .filter(link -> link.user().userId().equals(user))
                  .isPresent()
              ? LinkResult.DONE
              : LinkResult.TAKEN;
        });
  }

  /**
   * Links an identity to the account that an administrator has prepared for it, and deletes the
   * account's pending links.
   */
  public Optional<Link> claimPendingLink(NewIdentity identity, Actor by, Instant now) {
    return database.transact(
        "claim a pending identity link",
        connection -> {
          Optional<UserId> pendingUser =
              CLAIM_PENDING_LINK
                  .on(connection)
                  .set("provider", identity.provider())
                  .set("subject", identity.subject())
                  .set(
                      "email",
                      identity.email() == null ? null : SqlValues.nameKey(identity.email()))
                  .one(row -> new UserId(row.getLong(1)));
          if (pendingUser.isPresent() && insert(connection, pendingUser.get(), identity, now)) {
            VoteScope.renew(connection, List.of(pendingUser.get()));
            new AuditLogWriter(connection, by, now)
                .add(Action.IDENTITY_LINKED, pendingUser.get().toString(), identity.provider());
          }
          return find(connection, identity.issuer(), identity.subject());
        });
  }

  /**
   * Adds a pending link: the first identity that signs in with this email address or subject is
   * linked to the user.
   */
  public LinkResult addPendingLink(UserId user, PendingLink pendingLink, Actor by, Instant now) {
    return database.transact(
        "create a pending identity link",
        connection -> {
          CredentialRevocation.requireValid(connection, by.credential());

          SignInMethods.lockAndCount(connection, user);
          if (list(connection, user).size() + listPendingLinks(connection, user).size()
              >= MAX_IDENTITIES_PER_USER) {
            return LinkResult.TOO_MANY;
          }
          String email =
              pendingLink.email() == null ? null : SqlValues.nameKey(pendingLink.email());
          boolean inserted =
              INSERT_PENDING_LINK
                  .on(connection)
                  .set("identity_id", pendingLink.id())
                  .set("provider", pendingLink.provider())
                  .set("subject", pendingLink.subject())
                  .set("email", email)
                  .set("user_id", user)
                  .set("now", now)
                  .updateAny();
          if (inserted) {
            new AuditLogWriter(connection, by, now)
                .add(Action.IDENTITY_LINKED, user.toString(), pendingLink.provider());
            return LinkResult.DONE;
          }
          return FIND_PENDING_LINK_USER
              .on(connection)
              .set("provider", pendingLink.provider())
              .set("subject", pendingLink.subject())
              .set("email", email)
              .one(row -> new UserId(row.getLong(1)))
              .filter(user::equals)
              .map(_ -> LinkResult.DONE)
              .orElse(LinkResult.TAKEN);
        });
  }

  /** Returns a user's pending links, oldest first. */
  public List<PendingLink> listPendingLinks(UserId user) {
    return database.autocommit(
        "list pending identity links", connection -> listPendingLinks(connection, user));
  }

  private static List<PendingLink> listPendingLinks(Connection connection, UserId user)
      throws SQLException {
    return LIST_PENDING_LINKS
        .on(connection)
        .set("user_id", user)
        .all(Query.mapTo(PendingLink.class));
  }

  /** Returns a user's identities, oldest first. */
  public List<Identity> list(UserId user) {
    return database.autocommit("list identities", connection -> list(connection, user));
  }

  private static List<Identity> list(Connection connection, UserId user) throws SQLException {
    return LIST_IDENTITIES.on(connection).set("user_id", user).all(Query.mapTo(Identity.class));
  }

  /**
   * Unlinks an identity and ends its sessions, or deletes a pending link.
   *
   * @param check runs after the removal of an identity, and throws to undo it
   */
  public UnlinkResult unlink(UserId user, long id, Database.Work<?> check, Actor by, Instant now) {
    return database.transact(
        "unlink an identity",
        connection -> {
          int signInMethods = SignInMethods.lockAndCount(connection, user);
          Optional<String> pendingLink =
              DELETE_PENDING_LINK
                  .on(connection)
                  .set("user_id", user)
                  .set("identity_id", id)
                  .one(row -> row.getString(1));
          if (pendingLink.isPresent()) {
            new AuditLogWriter(connection, by, now)
                .add(Action.IDENTITY_REMOVED, user.toString(), pendingLink.get());
            return UnlinkResult.DONE;
          }
          List<Identity> all = list(connection, user);
          Optional<Identity> identity = all.stream().filter(one -> one.id() == id).findFirst();
          if (identity.isEmpty()) {
            return UnlinkResult.UNKNOWN;
          }
          if (signInMethods == 1 && FIND_ACTIVE_USER.on(connection).set("user_id", user).exists()) {
            return UnlinkResult.ONLY_WAY;
          }
          DELETE.on(connection).set("user_id", user).set("identity_id", id).update();
          check.run(connection);
          new AuditLogWriter(connection, by, now)
              .add(Action.IDENTITY_REMOVED, user.toString(), identity.get().provider());
          endSessions(connection, user, identity.get().provider(), by, now);
          return UnlinkResult.DONE;
        });
  }

  /**
   * Users who unlink their own identity keep the current session and their tokens. An
   * administrator's unlinking revokes every credential, because the identity may be another
   * person's, who can have obtained any of them.
   */
  private static void endSessions(
      Connection connection, UserId user, String provider, Actor by, Instant now)
      throws SQLException {
    if (user.equals(by.userId())) {
      REVOKE_OTHER_SESSIONS
          .on(connection)
          .set("user_id", user)
          .set("provider", provider)
          .set("kept", by.credential().id())
          .set("now", now)
          .update();
    } else {
      new AuditLogWriter(connection, by, now).add(Action.SIGN_IN_ENDED, user.toString());
      CredentialRevocation.revokeAllButResetLinks(connection, user, Credential.NONE, now);
    }
  }

  /**
   * Records a sign-in.
   *
   * @param label the user's current name at the identity provider
   * @param gaveAdmin see {@link Link}
   */
  public void recordUse(long id, String label, boolean gaveAdmin, Instant now) {
    database
        .query(RECORD_IDENTITY_USE)
        .set("now", now)
        .set("label", label)
        .set("gave_admin", gaveAdmin)
        .set("identity_id", id)
        .update();
  }

  /**
   * An identity to link.
   *
   * @param provider the provider's key in the settings
   * @param label the user's name at the provider, shown so that the user can recognize the identity
   * @param email a verified address, stored for a new user; null for none
   */
  public record NewIdentity(
      long id,
      String issuer,
      String subject,
      String provider,
      String label,
      @Nullable String email) {}

  /**
   * A pending link to an identity that has not signed in yet, identified by subject or email
   * address.
   *
   * @param provider the provider's key in the settings
   */
  public record PendingLink(
      long id,
      String provider,
      @Nullable String subject,
      @Nullable String email,
      Instant createdAt) {}

  /**
   * An identity and its account.
   *
   * @param gaveAdmin whether one of the identity's groups made the user an administrator
   */
  public record Link(long id, User user, boolean gaveAdmin) {}

  /**
   * A linked identity.
   *
   * @param lastUsedAt null if never used
   */
  public record Identity(
      long id,
      String provider,
      String label,
      Instant createdAt,
      @Nullable Instant lastUsedAt,
      boolean gaveAdmin) {}

  /** The result of {@link #link}. */
  public enum LinkResult {
    /** The identity is linked to the user, possibly from before. */
    DONE,
    /** The identity is linked to another user. */
    TAKEN,
    /** The user already has {@link #MAX_IDENTITIES_PER_USER} identities. */
    TOO_MANY
  }

  /** The result of {@link #unlink}. */
  public enum UnlinkResult {
    DONE,
    UNKNOWN,
    /** It is an active user's only sign-in method. */
    ONLY_WAY
  }

  /** Returns the issuers of the identities that were linked through a provider. */
  List<String> listIssuers(String provider) {
    return database.query(LIST_ISSUERS).set("provider", provider).all(row -> row.getString(1));
  }

  boolean hasPendingSubjects(String provider) {
    return database.query(HAS_PENDING_SUBJECTS).set("provider", provider).exists();
  }
}
