package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.AccountStatus;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Users and their password hashes, which the caller computes. Usernames are unique, ignoring case.
 */
public record UserStore(ChatDatabase database) {

  private static final Sql INSERT = Sql.of("insert_user");

  private static final Sql INSERT_ALL = Sql.of("insert_users");
  private static final Sql FIND_USERS_BY_NAMES = Sql.of("find_users_by_names");
  private static final Sql FIND_USERS_BY_IDS = Sql.of("find_users_by_ids");
  private static final Sql CREDENTIALS = Sql.of("find_credentials");
  private static final Sql FIND_USERNAME_BY_EMAIL = Sql.of("find_username_by_email");
  private static final Sql SEARCH_USERS_BY_PREFIX = Sql.of("search_users_by_prefix");
  private static final Sql SEARCH_USERS_BY_SUBSTRING = Sql.of("search_users_by_substring");
  private static final Sql FIND_NAME_READING = Sql.of("find_name_reading");
  private static final Sql RENAME = Sql.of("rename_user");
  private static final Sql SET_PASSWORD = Sql.of("set_password");
  private static final Sql REPLACE_HASH = Sql.of("replace_password_hash");
  private static final Sql DISABLE_USER = Sql.of("disable_user");
  private static final Sql FIND_DISABLED_USERS = Sql.of("find_disabled_users");
  private static final Sql LIST_STATUS_CHANGES = Sql.of("list_status_changes");
  private static final Sql FIND_ACCOUNT_STATUSES =
      Sql.of(CredentialRevocation.class, "find_account_statuses");
  private static final Sql FIND_GUEST = Sql.of("find_guest");
  private static final Sql PROMOTE_TO_ADMIN = Sql.of("promote_to_admin");

  public static Optional<User> insert(Connection connection, NewUser user, boolean mayBeFirstAdmin)
      throws SQLException {
    Optional<User> created =
        INSERT
            .on(connection)
            .set("user_id", user.userId())
            .set("username", user.username())
            .set("username_key", SqlValues.nameKey(user.username()))
            .set("display_name", user.displayName())
            .set("display_key", SqlValues.nameKey(user.displayName()))
            .set("search_key", NameSearchKey.of(user.displayName(), user.username()))
            .set("password_hash", user.passwordHash())
            .set("may_be_admin", mayBeFirstAdmin)
            .set("now", user.now())
            .one(UserStore::readUser);
    new StoreEvent.UsersAdded(created.map(User::userId).stream().toList()).publish(connection);
    return created;
  }

  /**
   * Creates the users that do not exist, in one transaction. Returns all users in the given order.
   */
  public List<User> createAll(List<NewUser> users) {
    if (users.isEmpty()) {
      return List.of();
    }
    // Insert in name order, so that two calls that create the same users cannot deadlock.
    Map<String, NewUser> byKey = new TreeMap<>();
    users.forEach(user -> byKey.putIfAbsent(SqlValues.nameKey(user.username()), user));
    Map<String, User> created =
        database.transact(
            "create " + users.size() + " users", connection -> insertAll(connection, byKey));
    return users.stream()
        .map(
            user ->
                Optional.ofNullable(created.get(SqlValues.nameKey(user.username())))
                    .orElseThrow(
                        () ->
                            new IllegalStateException(
                                "the username " + user.username() + " is reserved")))
        .toList();
  }

  /**
   * Creates users for an application and audits each. A known external id returns its user.
   * Otherwise an existing username returns that account, unless that is a {@link
   * ProvisioningResult.Conflict}.
   */
  public ProvisioningResult provision(
      List<ProvisioningResult.Request> requests,
      ProvisioningResult.Reuse reuse,
      Actor by,
      Instant now,
      AccountSetup setup) {
    return database.transact(
        "provision " + requests.size() + " users",
        connection ->
            new UserProvisioning(connection, reuse)
                .run(requests, new AuditLogWriter(connection, by, now), setup, now));
  }

  /** Completes accounts in the transaction that creates or returns them. */
  public interface AccountSetup {
    /** Changes the username of an existing account, or throws, which ends the transaction. */
    void changeUsername(Connection connection, UserId user, String username) throws SQLException;

    /**
     * @param emails the addresses to set, also of existing accounts
     */
    void run(
        Connection connection,
        Collection<UserId> created,
        Map<UserId, String> emails,
        AuditLogWriter audit,
        Instant now)
        throws SQLException;
  }

  /** Creates users without passwords, with names from {@link Usernames#allocate}. */
  public static void insertAll(Connection connection, List<NewUser> users) throws SQLException {
    Map<String, NewUser> byKey = new TreeMap<>();
    users.forEach(user -> byKey.put(SqlValues.nameKey(user.username()), user));
    if (!byKey.isEmpty()) {
      insertAll(connection, byKey);
    }
  }

  /**
   * Returns the accounts by name. A name that is a group's handle or a former username has none.
   */
  static Map<String, User> insertAll(Connection connection, Map<String, NewUser> byKey)
      throws SQLException {
    Collection<NewUser> users = byKey.values();
    List<UserId> added =
        INSERT_ALL
            .on(connection)
            .set("now", users.iterator().next().now())
            .setLongs("user_ids", users, u -> u.userId().value())
            .setTexts("usernames", users, NewUser::username)
            .setTexts("username_keys", users, u -> SqlValues.nameKey(u.username()))
            .setTexts("display_names", users, NewUser::displayName)
            .setTexts("display_keys", users, u -> SqlValues.nameKey(u.displayName()))
            .setTexts("search_keys", users, u -> NameSearchKey.of(u.displayName(), u.username()))
            .all(row -> new UserId(row.getLong(1)));
    new StoreEvent.UsersAdded(added).publish(connection);
    return FIND_USERS_BY_NAMES
        .on(connection)
        .setTexts("username_keys", byKey.keySet(), name -> name)
        .toMap(row -> row.getString("username_key"), UserStore::readUser);
  }

  /** Returns the users by normalized username, and omits unknown names. */
  public Map<String, User> findByUsernames(Collection<String> names) {
    return database
        .query(FIND_USERS_BY_NAMES)
        .setTexts("username_keys", names, SqlValues::nameKey)
        .toMap(row -> row.getString("username_key"), UserStore::readUser);
  }

  public Optional<User> find(UserId id) {
    return findAll(List.of(id)).stream().findFirst();
  }

  public List<User> findAll(Collection<UserId> ids) {
    return database.autocommit("find users", connection -> findAll(connection, ids));
  }

  static List<User> findAll(Connection connection, Collection<UserId> ids) throws SQLException {
    return FIND_USERS_BY_IDS
        .on(connection)
        .setLongs("user_ids", ids, UserId::value)
        .all(UserStore::readUser);
  }

  public Optional<Credentials> findCredentials(String username) {
    return database
        .query(CREDENTIALS)
        .set("username", SqlValues.nameKey(username))
        .one(
            row ->
                new Credentials(
                    UserStore.readUser(row),
                    row.getString("password_hash"),
                    row.getLong("credential_epoch"),
                    row.getBoolean("is_guest")));
  }

  /** Returns the only active user who has this email address and a password. */
  public Optional<String> findUsernameByEmail(String email) {
    return database.query(FIND_USERNAME_BY_EMAIL).set("email", email).one(row -> row.getString(1));
  }

  /**
   * Returns users whose normalized username or display name contains a text. Names that start with
   * the text come first, then names with a word that starts with it. Ties are sorted
   * alphabetically. An empty text excludes bots.
   */
  public List<User> search(String text, int limit) {
    String searchKey = NameSearchKey.normalizeQuery(text);
    List<User> prefixMatches =
        database
            .read(SEARCH_USERS_BY_PREFIX)
            .set("prefix", searchKey.isEmpty() ? "" : SqlValues.nameKey(text))
            .set("beginning", searchKey.isEmpty() ? null : "\n" + searchKey)
            .set("limit", limit)
            .all(UserStore::readUser);
    if (prefixMatches.size() == limit || searchKey.isEmpty()) {
      return prefixMatches;
    }
    List<User> substringMatches =
        database
            .read(SEARCH_USERS_BY_SUBSTRING)
            .set("part", searchKey)
            .set("limit", limit)
            .all(UserStore::readUser);
    return Stream.concat(prefixMatches.stream(), substringMatches.stream())
        .distinct()
        .limit(limit)
        .toList();
  }

  public Optional<User> rename(UserId id, String displayName, Instant now) {
    return database.transact(
        "rename user",
        connection -> {
          AccountNames before = AccountNames.lock(connection, id);
          Optional<User> user = rename(connection, id, displayName);
          if (user.isPresent()) {
            new AuditLogWriter(connection, now)
                .add(before.changes(connection, Action.USER_CHANGED));
          }
          return user;
        });
  }

  public static Optional<User> rename(Connection connection, UserId id, String displayName)
      throws SQLException {
    Optional<User> user = findAll(connection, List.of(id)).stream().findFirst();
    if (user.isEmpty()) {
      return user;
    }
    Optional<String> reading =
        FIND_NAME_READING.on(connection).set("user_id", id).one(row -> row.getString(1));
    Query update =
        RENAME
            .on(connection)
            .set("display_name", displayName)
            .set("display_key", SqlValues.nameKey(displayName))
            .set(
                "search_key",
                NameSearchKey.of(displayName, user.get().username(), reading.orElse("")))
            .set("user_id", id);
    new StoreEvent.UsersChanged(StoreEvent.changedUsers(update)).publish(connection);
    return user.map(old -> new User(id, old.username(), displayName, old.admin(), old.createdAt()));
  }

  /**
   * Returns the current status of all bots, and of the accounts whose status has ever changed. All
   * tokens of a deactivated user are invalid, regardless of their claims.
   */
  public List<AccountStatus> listChangedStatuses() {
    return database.query(LIST_STATUS_CHANGES).all(Rows::accountStatus);
  }

  /**
   * Returns the current status of those of these users who exist. A deleted user counts as
   * deactivated.
   */
  public List<AccountStatus> findStatuses(Collection<UserId> ids) {
    return database.autocommit(
        "find the status of users", connection -> findStatuses(connection, ids));
  }

  public static List<AccountStatus> findStatuses(Connection connection, Collection<UserId> ids)
      throws SQLException {
    return FIND_ACCOUNT_STATUSES
        .on(connection)
        .setLongs("user_ids", ids, UserId::value)
        .all(Rows::accountStatus);
  }

  /**
   * Replaces the password hash and revokes the user's credentials, in one transaction. Does nothing
   * for a user who does not exist.
   *
   * @param kept as in {@link CredentialRevocation#revokeAll}
   */
  public void changePassword(UserId id, String passwordHash, Credential kept, Instant now) {
    database.transact(
        "change password",
        connection -> {
          changePassword(connection, id, passwordHash, kept, now);
          new AuditLogWriter(connection, now).add(Action.PASSWORD_CHANGED.on(id));
          return true;
        });
  }

  public static int changePassword(
      Connection connection, UserId id, String passwordHash, Credential kept, Instant now)
      throws SQLException {
    CredentialRevocation.revokeAll(connection, id, kept, now);
    return SET_PASSWORD
        .on(connection)
        .set("password_hash", passwordHash)
        .set("user_id", id)
        .update();
  }

  /** Replaces a hash with another hash of the same password, unless it was changed concurrently. */
  public void replaceHash(UserId id, String oldHash, String newHash) {
    database
        .query(REPLACE_HASH)
        .set("password_hash", newHash)
        .set("user_id", id)
        .set("replaced", oldHash)
        .update();
  }

  /**
   * Atomically removes a user's password, administrator role and sessions. The user's messages
   * remain. Setting a new password enables the account again.
   */
  public void disable(UserId id, Instant now) {
    database.transact(
        "deactivate user",
        connection -> {
          CredentialRevocation.revokeAll(connection, id, Credential.NONE, now);
          Query update = DISABLE_USER.on(connection).set("user_id", id);
          new StoreEvent.UsersChanged(StoreEvent.changedUsers(update)).publish(connection);
          return true;
        });
  }

  /** Returns the users with these usernames whose accounts are disabled. */
  public List<User> findDisabled(Collection<String> usernames) {
    return database
        .query(FIND_DISABLED_USERS)
        .setTexts("username_keys", usernames, SqlValues::nameKey)
        .all(UserStore::readUser);
  }

  /** Returns whether any of these usernames belongs to a guest. */
  public boolean containsGuest(Collection<String> usernames) {
    return database
        .query(FIND_GUEST)
        .setTexts("username_keys", usernames, SqlValues::nameKey)
        .exists();
  }

  private record PromotedUser(UserId id, String key, String username, boolean wasAdmin) {}

  /** Makes users administrators by username. Unknown usernames are ignored and returned. */
  public PromotionResult promoteToAdmin(Collection<String> usernames, Actor by, Instant now) {
    if (usernames.isEmpty()) {
      return new PromotionResult(List.of(), List.of());
    }
    return database.transact(
        "promote administrators", connection -> promoteToAdmin(connection, usernames, by, now));
  }

  /** Like {@link #promoteToAdmin(Collection, Actor, Instant)}, in the caller's transaction. */
  public static PromotionResult promoteToAdmin(
      Connection connection, Collection<String> usernames, Actor by, Instant now)
      throws SQLException {
    List<PromotedUser> found = promoteToAdmin(connection, usernames);
    AuditLogWriter log = new AuditLogWriter(connection, by, now);
    for (PromotedUser one : found) {
      if (!one.wasAdmin()) {
        new StoreEvent.UsersChanged(List.of(one.id())).publish(connection);
        log.add(Action.ADMIN_NAMED, one.id().toString());
      }
    }
    Set<String> keys = found.stream().map(PromotedUser::key).collect(Collectors.toSet());
    return new PromotionResult(
        found.stream().filter(one -> !one.wasAdmin()).map(PromotedUser::username).toList(),
        usernames.stream().filter(name -> !keys.contains(SqlValues.nameKey(name))).toList());
  }

  private static List<PromotedUser> promoteToAdmin(
      Connection connection, Collection<String> usernames) throws SQLException {
    return PROMOTE_TO_ADMIN
        .on(connection)
        .setTexts("username_keys", usernames, SqlValues::nameKey)
        .all(
            row ->
                new PromotedUser(
                    new UserId(row.getLong(4)),
                    row.getString(1),
                    row.getString(2),
                    row.getBoolean(3)));
  }

  /**
   * The result of {@link #promoteToAdmin}.
   *
   * @param promoted the usernames of the users who were not administrators before
   * @param unknown the usernames that do not exist
   */
  public record PromotionResult(List<String> promoted, List<String> unknown) {}

  /**
   * A user.
   *
   * @param username empty for a deleted user, of whom only the ID remains
   */
  public record User(
      UserId userId, String username, String displayName, boolean admin, Instant createdAt) {

    public boolean isDeleted() {
      return username.isEmpty();
    }
  }

  /**
   * @param passwordHash null for a user who cannot sign in with a password (made by an
   *     application's backend, or with a passkey)
   */
  public record NewUser(
      UserId userId,
      String username,
      String displayName,
      @Nullable String passwordHash,
      Instant now) {}

  /**
   * A user and the user's password hash.
   *
   * @param epoch the {@link AccountStatus#epoch} that belongs to this password hash
   */
  public record Credentials(User user, @Nullable String passwordHash, long epoch, boolean guest) {}

  public static User readUser(ResultSet row) throws SQLException {
    return readUser(row, "created_at");
  }

  /** Reads a user from a row in which {@code created_at} belongs to another table. */
  public static User readUser(ResultSet row, String createdAtLabel) throws SQLException {
    return new User(
        new UserId(row.getLong("user_id")),
        row.getString("username"),
        row.getString("display_name"),
        row.getBoolean("is_admin"),
        SqlValues.instant(row, createdAtLabel));
  }
}
