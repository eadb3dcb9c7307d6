package io.kodama.feature.admin;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.PromotionResult;
import io.kodama.core.user.UserStore.User;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;

/**
 * Records which account each name in {@code auth.admins} means, so that taking a listed name grants
 * nothing. Thread-safe and blocking.
 *
 * <p>A name means the account that has it when a server first starts with the name in the list. It
 * passes only to an account that an administrator has created or promoted. The record outlasts the
 * name's removal from the list, because the servers of a cluster can have different lists.
 */
public record ConfiguredAdminStore(Database database) {

  private static final Sql ASSIGN_NAMES = Sql.of("assign_names");
  private static final Sql LOCK_ASSIGNED = Sql.of("lock_assigned_accounts");
  private static final Sql ASSIGN_CREATED = Sql.of("assign_created_accounts");

  /** Promotes the accounts that the names mean. Returns all other names as unknown. */
  PromotionResult promote(List<String> usernames, Instant now) {
    database.autocommit(
        "record the configured administrators",
        connection -> withNames(ASSIGN_NAMES.on(connection), usernames).update());
    return database.transact(
        "promote the configured administrators",
        connection -> {
          List<String> assigned =
              withNames(LOCK_ASSIGNED.on(connection), usernames).all(row -> row.getString(1));
          return new PromotionResult(
              UserStore.promoteToAdmin(connection, assigned, Actor.OPERATOR, now).promoted(),
              usernames.stream()
                  .filter(name -> !assigned.contains(SqlValues.nameKey(name)))
                  .toList());
        });
  }

  /** Passes listed names to new accounts, whose usernames an administrator has chosen. */
  public void assign(List<User> created) {
    if (!created.isEmpty()) {
      database
          .query(ASSIGN_CREATED)
          .setTexts("keys", created, user -> key(user.username()))
          .setLongs("user_ids", created, user -> user.userId().value())
          .update();
    }
  }

  private static Query withNames(Query query, List<String> usernames) {
    return query
        .setTexts("keys", usernames, ConfiguredAdminStore::key)
        .setTexts("username_keys", usernames, SqlValues::nameKey);
  }

  /** A hash, because the record outlasts the deletion of the user. */
  private static String key(String username) {
    return "configured-admin." + Secrets.hash(SqlValues.nameKey(username)).value();
  }
}
