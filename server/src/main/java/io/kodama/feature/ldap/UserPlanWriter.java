package io.kodama.feature.ldap;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.store.Actor;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.user.AccountDeactivation;
import io.kodama.core.user.AccountNames;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.ProfileDetailsStore;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.Usernames;
import io.kodama.core.user.VoteScope;
import io.kodama.feature.ldap.UserPlan.Match;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Applies a {@link UserPlan} in short transactions. The next sync completes an interrupted one. */
record UserPlanWriter(Database database, LongSupplier ids, InstantSource clock, Actor by) {
  private static final Sql FIND_KNOWN_IDS = Sql.of("find_known_ids");
  private static final Sql LINK_USERS = Sql.of("link_users");
  private static final Sql RELINK_USERS = Sql.of("relink_users");
  private static final Sql MARK_EMAIL = Sql.of("mark_email");
  private static final Sql UPDATE_USER = Sql.of("update_user");

  private static final int BATCH_SIZE = 250;
  private static final String AUDIT_DETAIL = "ldap";

  private interface Batch<T> {
    void write(Connection connection, List<T> items) throws SQLException;
  }

  /** Deactivations are the most urgent. Renames precede creations, which may need the old names. */
  void apply(UserPlan plan) {
    plan.clearFallback.forEach(user -> new LdapAccountStore(database).setFallbackHash(user, null));
    inBatches(plan.deactivate, this::deactivate);
    inBatches(plan.addSource, this::deactivate);
    inBatches(plan.relink, this::relink);
    inBatches(plan.reactivate, this::reactivate);
    inBatches(plan.removeSource, this::reactivate);
    updateAll(plan);
    inBatches(
        plan.markEmail,
        (connection, users) ->
            MARK_EMAIL.on(connection).setLongs("user_ids", users, UserId::value).update());
    inBatches(plan.link, this::link);
    inBatches(plan.create, this::create);
  }

  /** Accounts that take each other's usernames are renamed in one transaction, after all others. */
  private void updateAll(UserPlan plan) {
    Set<String> vacated =
        plan.update.stream()
            .filter(Match::needsNewUsername)
            .map(match -> SqlValues.nameKey(match.username()))
            .collect(Collectors.toSet());
    Predicate<Match> takesVacatedName =
        match -> match.needsNewUsername() && vacated.contains(match.entry().usernameKey());
    inBatches(
        plan.update.stream().filter(takesVacatedName.negate()).toList(),
        (connection, matches) -> update(connection, matches, plan.clearEmail));
    List<Match> dependent = plan.update.stream().filter(takesVacatedName).toList();
    if (!dependent.isEmpty()) {
      database.transact(
          "rename LDAP users",
          connection -> {
            update(connection, dependent, plan.clearEmail);
            return true;
          });
    }
  }

  private <T> void inBatches(List<T> items, Batch<T> batch) {
    for (int from = 0; from < items.size(); from += BATCH_SIZE) {
      List<T> part = items.subList(from, Math.min(items.size(), from + BATCH_SIZE));
      database.transact(
          "write LDAP users",
          connection -> {
            batch.write(connection, part);
            return true;
          });
    }
  }

  private void deactivate(Connection connection, List<LinkedAccount> accounts) throws SQLException {
    List<UserId> users = accounts.stream().map(LinkedAccount::id).toList();
    AccountDeactivation.deactivateAll(
        connection, users, DeactivationSource.LDAP, by, AUDIT_DETAIL, clock.instant());
  }

  private void reactivate(Connection connection, List<LinkedAccount> accounts) throws SQLException {
    List<UserId> users = accounts.stream().map(LinkedAccount::id).toList();
    AccountDeactivation.reactivateAll(
        connection, users, DeactivationSource.LDAP, by, AUDIT_DETAIL, clock.instant());
  }

  private void update(Connection connection, List<Match> matches, Set<UserId> clearEmail)
      throws SQLException {
    if (matches.stream().anyMatch(Match::loginChanged)) {
      Usernames.lock(connection); // before any row lock, to avoid deadlocks
    }
    List<AccountNames> previous = new ArrayList<>();
    Map<UserId, String> newLogins = new LinkedHashMap<>();
    for (Match match : matches) {
      DirectoryUser entry = match.entry();
      AccountNames before = AccountNames.lock(connection, match.id());
      Optional<Boolean> hasNewEmail =
          UPDATE_USER
              .on(connection)
              .set("user_id", match.id())
              .set("email", entry.email())
              .set("clear_email", clearEmail.contains(match.id()))
              .set("login", entry.login())
              .one(row -> row.getBoolean(1));
      if (hasNewEmail.isPresent()) {
        if (hasNewEmail.get()) {
          new StoreEvent.UsersChanged(List.of(match.id())).publish(connection);
        }
        if (match.needsNewUsername()) {
          newLogins.put(match.id(), entry.login());
        }
        UserStore.rename(connection, match.id(), entry.displayName());
        previous.add(before);
      }
    }
    Usernames.followLogins(connection, newLogins);
    Map<UserId, List<ProfileField>> changedFields = syncProfiles(connection, matches);
    List<AuditEvent> updated = new ArrayList<>();
    for (AccountNames before : previous) {
      AuditEvent event = before.changes(connection, Action.USER_CHANGED).withDetail(AUDIT_DETAIL);
      updated.add(
          ProfileDetailsStore.withChanges(
              event, changedFields.getOrDefault(before.user(), List.of())));
    }
    new AuditLogWriter(connection, by, clock.instant()).addAll(updated);
  }

  private void link(Connection connection, List<Match> matches) throws SQLException {
    List<UserId> linked = insertLinks(connection, matches);
    CredentialRevocation.revokeAll(connection, linked, clock.instant());
    VoteScope.renew(connection, linked);
    for (Match match : matches) {
      if (linked.contains(match.id())) {
        UserStore.rename(connection, match.id(), match.entry().displayName());
      }
    }
    audit(connection, Action.IDENTITY_LINKED, linked);
  }

  private void relink(Connection connection, List<Match> matches) throws SQLException {
    List<UserId> linked =
        RELINK_USERS
            .on(connection)
            .setLongs("user_ids", matches, match -> match.id().value())
            .setTexts("external_ids", matches, match -> match.entry().id())
            .all(row -> new UserId(row.getLong(1)));
    CredentialRevocation.revokeAll(connection, linked, clock.instant());
    VoteScope.renew(connection, linked);
    audit(connection, Action.IDENTITY_LINKED, linked);
  }

  private void create(Connection connection, List<DirectoryUser> planned) throws SQLException {
    Usernames.lock(connection); // a concurrent first sign-in may be creating one of these accounts
    List<String> known =
        FIND_KNOWN_IDS
            .on(connection)
            .setTexts("external_ids", planned, DirectoryUser::id)
            .all(row -> row.getString(1));
    List<DirectoryUser> entries =
        planned.stream().filter(entry -> !known.contains(entry.id())).toList();
    List<String> names =
        Usernames.allocateForDirectory(
            connection, entries.stream().map(DirectoryUser::login).toList());
    List<Match> matches =
        IntStream.range(0, entries.size())
            .mapToObj(
                i -> new Match(new UserId(ids.getAsLong()), names.get(i), entries.get(i), false))
            .toList();
    Instant now = clock.instant();
    UserStore.insertAll(
        connection,
        matches.stream()
            .map(
                match ->
                    new NewUser(
                        match.id(), match.username(), match.entry().displayName(), null, now))
            .toList());
    List<UserId> created = insertLinks(connection, matches);
    audit(connection, Action.USER_CREATED, created);
    DefaultChannels.join(connection, created, new AuditLogWriter(connection, by, now), now);
  }

  private static List<UserId> insertLinks(Connection connection, List<Match> matches)
      throws SQLException {
    List<UserId> changed = new ArrayList<>();
    List<UserId> linked =
        LINK_USERS
            .on(connection)
            .setLongs("user_ids", matches, match -> match.id().value())
            .setTexts("external_ids", matches, match -> match.entry().id())
            .setTexts("logins", matches, match -> match.entry().login())
            .setTexts("emails", matches, match -> match.entry().email())
            .all(
                row -> {
                  UserId user = new UserId(row.getLong(1));
                  if (row.getLong("changed_id") != 0) {
                    changed.add(user);
                  }
                  return user;
                });
    new StoreEvent.UsersChanged(changed).publish(connection);
    syncProfiles(
        connection, matches.stream().filter(match -> linked.contains(match.id())).toList());
    return linked;
  }

  private static Map<UserId, List<ProfileField>> syncProfiles(
      Connection connection, List<Match> matches) throws SQLException {
    return new ProfileDetailsStore(connection)
        .sync(
            ProfileDetails.Source.LDAP,
            matches.stream()
                .collect(Collectors.toMap(Match::id, match -> match.entry().details())));
  }

  private void audit(Connection connection, Action action, List<UserId> users) throws SQLException {
    new AuditLogWriter(connection, by, clock.instant()).addAll(action, users, AUDIT_DETAIL);
  }
}
