package io.kodama.feature.importexport.imports;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds the accounts of an export's users, and stores the matches. Thread-safe; calls block. */
record ImportUserStore(ChatDatabase database) {

  private static final Sql FIND_BY_EMAIL = Sql.of("find_users_by_email");
  private static final Sql FIND_BY_USERNAME = Sql.of("find_users_by_username");
  private static final Sql FIND_BY_NAME = Sql.of("find_users_by_name");
  private static final Sql FIND_ACCOUNTS = Sql.of("find_local_accounts");

  /** Returns the users with these email addresses, which are in lowercase. */
  Map<String, UserId> findByEmail(Collection<String> emails) {
    return findUsers(FIND_BY_EMAIL, "emails", emails);
  }

  /** Returns the users with these usernames, compared in the same way as at sign-in. */
  Map<String, UserId> findByUsername(Collection<String> usernames) {
    return findUsers(
        FIND_BY_USERNAME, "names", usernames.stream().map(SqlValues::nameKey).toList());
  }

  private Map<String, UserId> findUsers(Sql sql, String parameter, Collection<String> texts) {
    return database
        .query(sql)
        .setTexts(parameter, texts, text -> text)
        .toMap(row -> row.getString(1), row -> new UserId(row.getLong(2)));
  }

  /** Returns each of these lines of a search key with each account that has it. */
  List<Map.Entry<String, LocalAccount>> findAccountsByName(Collection<String> names) {
    if (names.isEmpty()) {
      return List.of();
    }
    List<Map.Entry<String, UserId>> found =
        database
            .query(FIND_BY_NAME)
            .setTexts("names", names, name -> name)
            .all(row -> Map.entry(row.getString(1), new UserId(row.getLong(2))));
    Map<UserId, LocalAccount> accounts =
        findAccounts(found.stream().map(Map.Entry::getValue).toList());
    return found.stream()
        .map(one -> Map.entry(one.getKey(), Objects.requireNonNull(accounts.get(one.getValue()))))
        .toList();
  }

  Map<UserId, LocalAccount> findAccounts(Collection<UserId> users) {
    return database
        .query(FIND_ACCOUNTS)
        .setLongs("user_ids", users, UserId::value)
        .toMap(row -> new UserId(row.getLong("user_id")), ImportUserStore::readAccount);
  }

  private static LocalAccount readAccount(ResultSet row) throws SQLException {
    return new LocalAccount(
        new UserId(row.getLong("user_id")),
        row.getString("username"),
        row.getString("display_name"),
        row.getString("email"),
        row.getBoolean("is_guest"),
        row.getBoolean("deactivated"),
        row.getBoolean("needs_password"),
        row.getBoolean("invitable"),
        row.getBoolean("is_admin"),
        row.getBoolean("is_bot"),
        row.getBoolean("former"));
  }

  /** Stores matches, and audits those that give an existing account the history of a user. */
  void saveMatches(Collection<UserMatch> matches, Actor by, Instant now) {
    Map<String, Long> ids = new HashMap<>();
    matches.forEach(match -> ids.put(match.user().id(), accountOf(match).value()));
    List<AuditEvent> events =
        matches.stream()
            .filter(match -> match.basis() != null)
            .map(ImportUserStore::toAuditEvent)
            .toList();
    database.transact(
        "match imported users",
        connection -> {
          new AuditLogWriter(connection, by, now).addAll(events);
          return ImportStore.saveMappings(connection, ImportStore.Kind.USER, ids);
        });
  }

  /** The source ID can contain a name. Deleting the user erases an entry's detail. */
  private static AuditEvent toAuditEvent(UserMatch match) {
    SourceUser user = match.user();
    String basis = Objects.requireNonNull(match.basis()).wireName();
    return Action.IMPORT_USER_MATCHED
        .on(accountOf(match))
        .withDetail(
            ReportText.printable("%s (%s), by %s".formatted(user.name(), user.id(), basis)));
  }

  private static UserId accountOf(UserMatch match) {
    return Objects.requireNonNull(match.account()).userId();
  }
}
