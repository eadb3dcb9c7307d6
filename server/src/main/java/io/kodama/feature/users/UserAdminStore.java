package io.kodama.feature.users;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.AccountDeactivation;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.ProfileDetailsStore;
import io.kodama.core.user.StatusChange;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.users.UserSummary.AccountRole;
import io.kodama.model.ApplicationFields;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and updates accounts for administrators. Each write is one transaction. */
public record UserAdminStore(ChatDatabase database) {

  private static final Sql FIND_USERS = Sql.of("find_users");
  private static final Sql FIND_EMAIL_STATUSES = Sql.of("find_email_statuses");
  private static final Sql LOCK_USER_DETAILS = Sql.of("lock_user_details");
  private static final Sql UPDATE_USER = Sql.of("update_user");

  /** Returns these users in the same order. Omits unknown and deleted ones. */
  public List<UserDetails> find(List<UserId> users) {
    return database
        .query(FIND_USERS)
        .setLongs("user_ids", users, UserId::value)
        .all(UserAdminStore::readUserDetails);
  }

  private static UserDetails readUserDetails(ResultSet row) throws SQLException {
    return new UserDetails(
        UserStore.readUser(row),
        UserSummary.read(row),
        row.getString("email"),
        DeactivationSource.read(row),
        SqlValues.instantOrNull(row, "last_used_at"),
        row.getBoolean("is_bot"),
        AccountAccess.read(row),
        row.getBoolean("is_user_manager"),
        ProfileDetailsStore.read(row),
        row.getBoolean("is_managed"),
        Rows.applicationFields(row));
  }

  /** Returns the status of each of these lowercase email addresses that is in use. */
  public Map<String, EmailStatus> findEmailStatuses(
      Collection<String> emails, boolean sendsEmail, Instant now) {
    return database
        .query(FIND_EMAIL_STATUSES)
        .setTexts("emails", emails, SqlValues::nameKey)
        .set("sends_email", sendsEmail)
        .set("now", now)
        .toMap(
            row -> row.getString(1),
            row -> row.getBoolean(2) ? EmailStatus.HAS_ACCOUNT : EmailStatus.INVITED);
  }

  /**
   * Updates the fields that are present. Deactivating a user ends all of the user's sessions and
   * revokes the credentials that the user issued.
   */
  public UpdateResult update(UserId user, Update change, Actor by, Instant now) {
    return update(user, change, by, now, _ -> {});
  }

  /** Runs a preparation in the transaction of an update, and rolls it back if the update fails. */
  UpdateResult update(UserId user, Update change, Actor by, Instant now, Preparation preparation) {
    return database.transact(
        "change user " + user,
        connection -> {
          preparation.run(connection);
          UpdateResult result = update(connection, user, change, by, now);
          if (!(result instanceof UpdateResult.Done)) {
            connection.rollback();
          }
          return result;
        });
  }

  /** Updates a user in the caller's transaction. */
  public static UpdateResult update(
      Connection connection, UserId user, Update change, Actor by, Instant now)
      throws SQLException {
    boolean affectsAccess = change.admin().isPresent() || change.status().isPresent();
    List<UserId> admins = affectsAccess ? AccountDeactivation.lockAdmins(connection) : List.of();
    Optional<UserDetails> found = lock(connection, user);
    if (found.isEmpty()) {
      return new UpdateResult.Unknown();
    }
    UserDetails before = found.get();
    boolean admin = change.admin().orElse(before.user().admin());
    Set<DeactivationSource> sources =
        change
            .status()
            .map(status -> status.applyTo(before.deactivatedBy()))
            .orElse(before.deactivatedBy());
    boolean deactivated = !sources.isEmpty();
    // A directory reports its own state. A user manager expects an active account, or an error.
    if (deactivated
        && change
            .status()
            .equals(Optional.of(new StatusChange(DeactivationSource.USER_MANAGER, false)))) {
      return new UpdateResult.DeactivatedByOthers();
    }
    boolean userManager = change.userManager().orElse(before.userManager());
    if (before.bot() && (admin || userManager)) {
      return new UpdateResult.IsBot();
    }
    AccountAccess access = change.accessAfter(before, deactivated, now);
    if (access.guest() && (admin || change.userManager().orElse(false))) {
      return new UpdateResult.IsGuest();
    }
    if (admins.equals(List.of(user)) && (!admin || deactivated)) {
      return new UpdateResult.LastAdmin();
    }
    String email =
        change.email().isEmpty()
            ? before.email()
            : change.email().filter(text -> !text.isEmpty()).orElse(null);
    write(connection, user, email, admin, userManager, sources, access);
    if (change.displayName().isPresent()) {
      UserStore.rename(connection, user, change.displayName().get());
    }
    List<ProfileField> edited = new ProfileDetailsStore(connection).edit(user, change.details());
    if (!edited.isEmpty()) {
      new AuditLogWriter(connection, by, now)
          .add(
              ProfileDetailsStore.withChanges(Action.USER_CHANGED.on(user), edited)
                  .withDetail("profile"));
    }
    if (deactivated != before.deactivated()) {
      // Also on reactivation, so that credentials issued in between do not become valid.
      CredentialRevocation.revokeAll(connection, user, Credential.NONE, now);
    }
    UserDetails after = lock(connection, user).orElseThrow();
    auditChanges(new AuditLogWriter(connection, by, now), before, after);
    return new UpdateResult.Done(after, readStatus(connection, user));
  }

  public Optional<UserDetails> find(UserId user) {
    return database.autocommit("find user " + user, connection -> lock(connection, user));
  }

  /** Sets and audits an email address in the caller's transaction. An empty string removes it. */
  public static void setEmail(
      Connection connection, UserId user, String email, Actor by, Instant now) throws SQLException {
    update(
        connection,
        user,
        new Update(Optional.empty(), Optional.of(email), Optional.empty(), Optional.empty()),
        by,
        now);
  }

  static AccountStatus readStatus(Connection connection, UserId user) throws SQLException {
    return UserStore.findStatuses(connection, List.of(user)).getFirst();
  }

  private static Optional<UserDetails> lock(Connection connection, UserId user)
      throws SQLException {
    return LOCK_USER_DETAILS
        .on(connection)
        .set("user_id", user)
        .one(UserAdminStore::readUserDetails);
  }

  private static void write(
      Connection connection,
      UserId user,
      @Nullable String email,
      boolean admin,
      boolean userManager,
      Set<DeactivationSource> sources,
      AccountAccess access)
      throws SQLException {
    Query update =
        UPDATE_USER
            .on(connection)
            .set("email", email)
            .set("is_admin", admin)
            .set("is_user_manager", userManager)
            .set("deactivated", !sources.isEmpty())
            .setTexts("sources", sources, SqlValues::toColumnValue)
            .set("is_guest", access.guest())
            .set("expires_at", access.expiresAt())
            .set("user_id", user);
    new StoreEvent.AccessChanged(StoreEvent.changedUsers(update)).publish(connection);
  }

  private static void auditChanges(AuditLogWriter log, UserDetails before, UserDetails after)
      throws SQLException {
    String user = after.user().userId().toString();
    AuditEvent changed = Action.USER_CHANGED.on(user);
    if (before.deactivated() != after.deactivated()) {
      log.add(after.deactivated() ? Action.USER_DEACTIVATED : Action.USER_REACTIVATED, user);
    } else if (!before.deactivatedBy().equals(after.deactivatedBy())) {
      log.add(
          changed
              .withDetail("deactivated_by")
              .changed(
                  "deactivated_by",
                  String.join(",", before.deactivationNames()),
                  String.join(",", after.deactivationNames())));
    }
    if (before.user().admin() != after.user().admin()) {
      log.add(after.user().admin() ? Action.ADMIN_NAMED : Action.ADMIN_ENDED, user);
    }
    if (before.userManager() != after.userManager()) {
      log.add(
          after.userManager() ? Action.USER_MANAGER_GRANTED : Action.USER_MANAGER_REVOKED, user);
    }
    if (!before.user().displayName().equals(after.user().displayName())) {
      log.add(
          changed
              .withDetail("display_name: " + after.user().displayName())
              .changed("display_name", before.user().displayName(), after.user().displayName()));
    }
    if (before.access().guest() != after.access().guest()) {
      log.add(
          changed
              .withDetail("guest: " + after.access().guest())
              .changed("guest", before.access().guest(), after.access().guest()));
    }
    if (!Objects.equals(before.access().expiresAt(), after.access().expiresAt())) {
      log.add(
          changed
              .withDetail("expires_at: " + Objects.toString(after.access().expiresAt(), "never"))
              .changed("expires_at", before.access().expiresAt(), after.access().expiresAt()));
    }
    if (!Objects.equals(before.email(), after.email())) {
      log.add(changed.withDetail("email").changed("email", before.email(), after.email()));
    }
  }

  interface Preparation {
    void run(Connection connection) throws SQLException;
  }

  /** How an email address is in use. */
  public enum EmailStatus {
    HAS_ACCOUNT,
    /** A valid invitation was sent to the address. */
    INVITED
  }

  /**
   * A user as administrators see it.
   *
   * @param email null for none
   * @param lastUsedAt the last sign-in, session refresh or recorded connection; null if unknown
   * @param bot whether it is a bot account
   */
  public record UserDetails(
      User user,
      UserSummary summary,
      @Nullable String email,
      Set<DeactivationSource> deactivatedBy,
      @Nullable Instant lastUsedAt,
      boolean bot,
      AccountAccess access,
      boolean userManager,
      ProfileDetails details,
      boolean managed,
      ApplicationFields application) {

    public boolean deactivated() {
      return !deactivatedBy.isEmpty();
    }

    /** Returns the sources of the deactivation as the API names them. */
    public List<String> deactivationNames() {
      return deactivatedBy.stream().map(SqlValues::toColumnValue).toList();
    }
  }

  /**
   * The fields to update.
   *
   * @param email an empty string removes the address
   */
  public record Update(
      Optional<String> displayName,
      Optional<String> email,
      Optional<Boolean> admin,
      Optional<StatusChange> status,
      Optional<Boolean> guest,
      Optional<Expiry> expiry,
      Optional<Boolean> userManager,
      Map<ProfileField, String> details) {

    /** An update that keeps the job title, department and phone number. */
    public Update(
        Optional<String> displayName,
        Optional<String> email,
        Optional<Boolean> admin,
        Optional<StatusChange> status,
        Optional<Boolean> guest,
        Optional<Expiry> expiry,
        Optional<Boolean> userManager) {
      this(displayName, email, admin, status, guest, expiry, userManager, Map.of());
    }

    /** An update that keeps the account's restrictions. */
    public Update(
        Optional<String> displayName,
        Optional<String> email,
        Optional<Boolean> admin,
        Optional<StatusChange> status) {
      this(displayName, email, admin, status, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns an update that only grants or revokes the user manager role. */
    public static Update ofUserManager(boolean granted) {
      return new Update(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of(granted));
    }

    /** Returns an update that deactivates or reactivates the account. */
    public static Update ofDeactivated(DeactivationSource party, boolean deactivated) {
      return new Update(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of(new StatusChange(party, deactivated)));
    }

    /** Returns an update that grants one role and removes the others. */
    public static Update ofRole(AccountRole role) {
      return new Update(
          Optional.empty(),
          Optional.empty(),
          Optional.of(role == AccountRole.ADMIN),
          Optional.empty(),
          Optional.of(role == AccountRole.GUEST),
          Optional.empty(),
          Optional.of(role == AccountRole.USER_MANAGER));
    }

    /** Reactivation removes a past expiry, which would deactivate the account again. */
    private AccountAccess accessAfter(UserDetails before, boolean deactivated, Instant now) {
      Instant expiresAt = before.access().expiresAt();
      if (expiry.isPresent()) {
        expiresAt = expiry.get().at();
      } else if (before.deactivated()
          && !deactivated
          && expiresAt != null
          && !expiresAt.isAfter(now)) {
        expiresAt = null;
      }
      return new AccountAccess(guest.orElse(before.access().guest()), expiresAt);
    }
  }

  /** A new expiry time, or null to remove it. */
  public record Expiry(@Nullable Instant at) {}

  /** The result of an update. */
  public sealed interface UpdateResult {

    record Done(UserDetails person, AccountStatus status) implements UpdateResult {}

    /** The server would have no administrator left; nothing was changed. */
    record LastAdmin() implements UpdateResult {}

    /** A bot cannot be an administrator or a user manager; nothing was changed. */
    record IsBot() implements UpdateResult {}

    /** A guest cannot be an administrator or a user manager; nothing was changed. */
    record IsGuest() implements UpdateResult {}

    /** A user manager cannot end this deactivation; nothing was changed. */
    record DeactivatedByOthers() implements UpdateResult {}

    record Unknown() implements UpdateResult {}
  }
}
