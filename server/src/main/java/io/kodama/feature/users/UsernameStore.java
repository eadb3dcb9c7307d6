package io.kodama.feature.users;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.AccountNames;
import io.kodama.core.user.FormerUsernames;
import io.kodama.core.user.Usernames;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rules for changing a username. A rejection is a {@link RefusedException}, and the current
 * username is always accepted. Thread-safe and blocking.
 *
 * @param configuredAdmins the usernames in {@code auth.admins}
 */
public record UsernameStore(
    ChatDatabase database, Collection<String> configuredAdmins, InstantSource clock) {

  /** Every replaced name stays reserved, so users cannot replace many. */
  static final int MAX_OWN_CHANGES = 3;

  static final Duration PERIOD = Duration.ofDays(30);
  private static final Sql FIND_ACCOUNT = Sql.of("find_account");
  private static final Sql FIND_OTHER_LOGIN = Sql.of("find_other_login");

  private record Account(String username, boolean bot) {}

  /** Changes the username of the user who asks for it. */
  void changeOwn(UserId user, String username, Actor by) {
    database.transact(
        "change the username of " + user,
        connection -> {
          change(connection, user, username, by, true);
          return true;
        });
  }

  /**
   * Applies an administrator's update together with a new username, or neither.
   *
   * @param username null to keep it
   */
  UserAdminStore.UpdateResult update(
      UserId user, UserAdminStore.Update update, @Nullable String username, Actor by) {
    return new UserAdminStore(database)
        .update(
            user,
            update,
            by,
            clock.instant(),
            connection -> {
              if (username != null) {
                change(connection, user, username, by, false);
              }
            });
  }

  /** Changes a username in the caller's transaction. */
  public void change(Connection connection, UserId user, String requested, Actor by, boolean bySelf)
      throws SQLException {
    Account account =
        FIND_ACCOUNT
            .on(connection)
            .set("user_id", user)
            .one(row -> new Account(row.getString(1), row.getBoolean(2)))
            .orElseThrow(() -> new RefusedException(Refusal.UNKNOWN_USER));
    if (account.username().equals(requested)) {
      return;
    }
    String username =
        AccountRules.newUsername(requested)
            .orElseThrow(() -> new RefusedException(Refusal.INVALID));
    if (account.bot()) {
      throw new RefusedException(Refusal.BOT);
    }
    Usernames.lock(connection);
    AccountNames before = AccountNames.lock(connection, user);
    String oldKey = SqlValues.nameKey(Objects.requireNonNull(before.username()));
    String key = SqlValues.nameKey(username);
    if (!key.equals(oldKey)) {
      requireNotConfigured(oldKey, key);
      if (!FormerUsernames.list(connection, user, Instant.EPOCH).contains(key)) {
        requireFree(connection, user, key);
        if (bySelf) {
          requireWithinLimit(connection, user);
        }
      }
    }
    Usernames.rename(connection, user, username, bySelf);
    new AuditLogWriter(connection, by, clock.instant())
        .add(before.changes(connection, Action.USER_CHANGED).withDetail("username: " + username));
  }

  private void requireNotConfigured(String oldKey, String key) {
    List<String> keys = configuredAdmins.stream().map(SqlValues::nameKey).toList();
    if (keys.contains(oldKey)) {
      throw new RefusedException(Refusal.CONFIGURED);
    }
    if (keys.contains(key)) {
      throw new RefusedException(Refusal.TAKEN);
    }
  }

  private static void requireFree(Connection connection, UserId user, String key)
      throws SQLException {
    if (Usernames.isReserved(key)
        || !Usernames.findTaken(connection, List.of(key)).isEmpty()
        || FIND_OTHER_LOGIN.on(connection).set("key", key).set("user_id", user).exists()) {
      throw new RefusedException(Refusal.TAKEN);
    }
  }

  private void requireWithinLimit(Connection connection, UserId user) throws SQLException {
    if (FormerUsernames.list(connection, user, clock.instant().minus(PERIOD)).size()
        >= MAX_OWN_CHANGES) {
      throw new RefusedException(Refusal.LIMIT);
    }
  }

  enum Refusal {
    UNKNOWN_USER,
    INVALID,
    BOT,
    CONFIGURED,
    TAKEN,
    LIMIT
  }

  /** Rolls back the transaction in which it is thrown. */
  static final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    final Refusal refusal;

    RefusedException(Refusal refusal) {
      super(refusal.name(), null, false, false);
      this.refusal = refusal;
    }
  }
}
