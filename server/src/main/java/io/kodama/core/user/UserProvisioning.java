package io.kodama.core.user;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.core.user.ProvisioningResult.Reason;
import io.kodama.core.user.ProvisioningResult.Request;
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

  private final Connection connection;
  private final boolean rejectExisting;

  /** Accounts by external id, including those assigned in this transaction. */
  private final Map<String, User> byExternalId = new HashMap<>();

  /** Why an account cannot receive a new external id. */
  private final Map<UserId, Reason> unavailable = new HashMap<>();

  /** A user who takes a name must not receive what the application intends for that name. */
  private final Set<UserId> selfRenamed = new HashSet<>();

  private final Map<String, Long> assigned = new LinkedHashMap<>();
  private final Map<UserId, AccountAccess> created = new LinkedHashMap<>();

  UserProvisioning(Connection connection, boolean rejectExisting) {
    this.connection = connection;
    this.rejectExisting = rejectExisting;
  }

  ProvisioningResult run(
      List<Request> requests, AuditLogWriter audit, UserStore.AccountSetup setup, Instant now)
      throws SQLException {
    Savepoint start = connection.setSavepoint();
    loadKnown(requests);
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
    audit.addAll(Action.USER_CREATED, List.copyOf(created.keySet()), null);
    setup.run(connection, created.keySet(), audit, now);
    return new ProvisioningResult.Done(
        users,
        created.size(),
        AccountAccess.find(connection, users.stream().map(User::userId).toList()));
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
    if (user.userId().equals(request.user().userId())) {
      created.put(user.userId(), request.access());
    } else if (rejectExisting || selfRenamed.contains(user.userId())) {
      return Reason.EXISTS;
    }
    String externalId = request.externalId();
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
