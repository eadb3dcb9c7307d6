package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.core.user.ProvisioningResult.Reason;
import io.kodama.core.user.ProvisioningResult.Request;
import io.kodama.core.user.ProvisioningResult.Reuse;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Creates users and assigns their external ids in one transaction: all of them or none. */
final class UserProvisioning {

  private static final Sql LOCK = Sql.of("lock_user_ids");
  private static final Sql FIND_UNASSIGNABLE_USERS = Sql.of("find_unassignable_users");

  private static final Sql FIND_SELF_RENAMED_USERS = Sql.of("find_self_renamed_users");
  private static final Sql FIND_ACCOUNTS = Sql.of("find_provisioned_accounts");

  /** The stored values of an account that a request is compared with. */
  private record Account(
      AccountAccess access, boolean managed, @Nullable String email, @Nullable String data) {

    boolean isLessRestrictedThan(Request request) {
      Instant end = request.access().expiresAt();
      return (request.access().guest() && !access.guest())
          || (request.managed() && !managed)
          || (end != null && (access.expiresAt() == null || access.expiresAt().isAfter(end)));
    }
  }

  private final Connection connection;
  private final Reuse reuse;

  /** Accounts by external id, including those assigned in this transaction. */
  private final Map<String, User> byExternalId = new HashMap<>();

  /** Why an account cannot receive a new external id. */
  private final Map<UserId, Reason> unavailable = new HashMap<>();

  /** A user who takes a name must not receive what the application intends for that name. */
  private final Set<UserId> selfRenamed = new HashSet<>();

  private final Map<String, Long> assigned = new LinkedHashMap<>();
  private final Map<UserId, AccountAccess> created = new LinkedHashMap<>();
  private final Map<UserId, String> emails = new LinkedHashMap<>();

  UserProvisioning(Connection connection, Reuse reuse) {
    this.connection = connection;
    this.reuse = reuse;
  }

  ProvisioningResult run(
      List<Request> requests, AuditLogWriter audit, UserStore.AccountSetup setup, Instant now)
      throws SQLException {
    Savepoint start = connection.setSavepoint();
    loadKnown(requests);
    changeUsernames(requests, setup);
    Map<String, User> byName = insertUnknown(requests);
    List<User> users = new ArrayList<>(requests.size());
    for (Request request : requests) {
      User user = byExternalId.get(request.externalId());
      if (user == null) {
        user = byName.get(SqlValues.nameKey(request.user().username()));
        if (user == null) { // the name is a group's handle or a former username
          connection.rollback(start);
          return new ProvisioningResult.Conflict(request.user().username(), Reason.EXISTS);
        }
        Reason conflict = claim(request, user);
        if (conflict != null) {
          connection.rollback(start);
          return new ProvisioningResult.Conflict(request.user().username(), conflict);
        }
      }
      users.add(user);
    }
    ExternalIdStore.insert(connection, Kind.USER, assigned);
    AccountAccess.write(connection, created);
    ApplicationUserStore.setManaged(
        connection,
        requests.stream()
            .filter(Request::managed)
            .map(request -> request.user().userId())
            .filter(created::containsKey)
            .toList());
    audit.addAll(Action.USER_CREATED, List.copyOf(created.keySet()), null);
    Map<UserId, Account> accounts = findAccounts(users);
    Map<UserId, AccountAccess> access = new HashMap<>();
    for (int i = 0; i < users.size(); i++) {
      User user = users.get(i);
      Account account = Objects.requireNonNull(accounts.get(user.userId()));
      Reason conflict = apply(requests.get(i), user, account, audit);
      if (conflict != null) {
        connection.rollback(start);
        return new ProvisioningResult.Conflict(user.username(), conflict);
      }
      access.put(user.userId(), account.access());
    }
    setup.run(connection, created.keySet(), emails, audit, now);
    return new ProvisioningResult.Done(users, created.size(), access);
  }

  private Map<UserId, Account> findAccounts(List<User> users) throws SQLException {
    return FIND_ACCOUNTS
        .on(connection)
        .setLongs("user_ids", users, user -> user.userId().value())
        .toMap(
            row -> new UserId(row.getLong("user_id")),
            row ->
                new Account(
                    AccountAccess.read(row),
                    row.getBoolean("is_managed"),
                    row.getString("email"),
                    row.getString("data")));
  }

  /**
   * Applies the request's profile, or returns why the account does not fit the request. An account
   * that only has the same username may be another person's, so it must not change.
   */
  private @Nullable Reason apply(Request request, User user, Account account, AuditLogWriter audit)
      throws SQLException {
    if (account.isLessRestrictedThan(request)) {
      return Reason.LESS_RESTRICTED;
    }
    boolean isNew = created.containsKey(user.userId());
    String email = request.email();
    boolean changesEmail = email != null && !email.equalsIgnoreCase(account.email());
    List<ProfileField> edited =
        new ProfileDetailsStore(connection).edit(user.userId(), request.details());
    if (!isNew
        && request.externalId() == null
        && (changesEmail || !edited.isEmpty() || hasOtherNameOrData(request, user, account))) {
      return Reason.OTHER_PROFILE;
    }
    if (email != null && changesEmail) {
      emails.put(user.userId(), email);
    }
    if (!isNew && !edited.isEmpty()) {
      audit.add(
          ProfileDetailsStore.withChanges(Action.USER_CHANGED.on(user.userId()), edited)
              .withDetail("profile"));
    }
    return null;
  }

  private static boolean hasOtherNameOrData(Request request, User user, Account account) {
    return (request.hasDisplayName() && !request.user().displayName().equals(user.displayName()))
        || (request.data() != null
            && !request.data().toString().equals(Objects.requireNonNullElse(account.data(), "{}")));
  }

  private void loadKnown(List<Request> requests) throws SQLException {
    List<String> externalIds =
        requests.stream().map(Request::externalId).filter(Objects::nonNull).toList();
    if (externalIds.isEmpty()) {
      return;
    }
    LOCK.on(connection).run();
    Map<String, Long> known = ExternalIdStore.find(connection, Kind.USER, externalIds);
    Map<Long, User> users =
        UserStore.findAll(connection, known.values().stream().map(UserId::new).toList()).stream()
            .collect(Collectors.toMap(user -> user.userId().value(), user -> user));
    known.forEach(
        (externalId, id) -> byExternalId.put(externalId, Objects.requireNonNull(users.get(id))));
  }

  /**
   * Gives known accounts their requested usernames. A former username is the sign of a repeated
   * request, which must not undo a change that the user or an administrator has made since.
   */
  private void changeUsernames(List<Request> requests, UserStore.AccountSetup setup)
      throws SQLException {
    for (Request request : requests) {
      String externalId = request.externalId();
      String username = request.username();
      User user = byExternalId.get(externalId);
      if (externalId != null && username != null && user != null && !hasOrHad(user, username)) {
        setup.changeUsername(connection, user.userId(), username);
        byExternalId.put(
            externalId, UserStore.findAll(connection, List.of(user.userId())).getFirst());
      }
    }
  }

  private boolean hasOrHad(User user, String username) throws SQLException {
    String key = SqlValues.nameKey(username);
    return key.equals(SqlValues.nameKey(user.username()))
        || FormerUsernames.list(connection, user.userId(), Instant.EPOCH).contains(key);
  }

  /** Inserts the users whose external id is new or absent, and returns the accounts by name. */
  private Map<String, User> insertUnknown(List<Request> requests) throws SQLException {
    Set<String> seen = new HashSet<>(byExternalId.keySet());
    Map<String, NewUser> byKey = new TreeMap<>(); // one order, so two calls cannot deadlock
    for (Request request : requests) {
      if (request.externalId() == null || seen.add(request.externalId())) {
        byKey.putIfAbsent(SqlValues.nameKey(request.user().username()), request.user());
      }
    }
    if (byKey.isEmpty()) {
      return Map.of();
    }
    Map<String, User> byName = UserStore.insertAll(connection, byKey);
    FIND_UNASSIGNABLE_USERS
        .on(connection)
        .setLongs("user_ids", byName.values(), user -> user.userId().value())
        .all(
            row ->
                unavailable.put(
                    new UserId(row.getLong(1)),
                    row.getBoolean(2) ? Reason.PRIVILEGED : Reason.OTHER_EXTERNAL_ID));
    selfRenamed.addAll(
        FIND_SELF_RENAMED_USERS
            .on(connection)
            .setLongs("user_ids", byName.values(), user -> user.userId().value())
            .all(row -> new UserId(row.getLong(1))));
    return byName;
  }

  /** Returns why the account cannot be the result of this request, or null if it can. */
  private @Nullable Reason claim(Request request, User user) {
    boolean isNew = user.userId().equals(request.user().userId());
    if (isNew) {
      created.put(user.userId(), request.access());
    } else if (reuse == Reuse.NEVER || selfRenamed.contains(user.userId())) {
      return Reason.EXISTS;
    }
    String externalId = request.externalId();
    if (!isNew && reuse == Reuse.WITHOUT_EXTERNAL_ID) {
      if (unavailable.get(user.userId()) == Reason.PRIVILEGED) {
        return Reason.PRIVILEGED;
      }
      if (externalId != null) {
        return unavailable.containsKey(user.userId()) ? Reason.EXISTS : Reason.NOT_LINKED;
      }
    }
    if (externalId == null) {
      return null;
    }
    Reason conflict = unavailable.putIfAbsent(user.userId(), Reason.OTHER_EXTERNAL_ID);
    if (conflict == null) {
      byExternalId.put(externalId, user);
      assigned.put(externalId, user.userId().value());
    }
    return conflict;
  }
}
