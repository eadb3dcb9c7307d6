package io.kodama.feature.email;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.CredentialRevocation;
import io.kodama.core.user.AccountNames;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.email.EmailOutbox.Purpose;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Changes that users make to their own email address. An unverified address is stored only here, so
 * no other feature can use it.
 */
public record EmailChangeStore(ChatDatabase database) {
  static final Sql ERASE_USER = Sql.of("erase_user");
  static final Sql DELETE_EXPIRED = Sql.of("delete_expired");
  private static final Sql FIND_ADDRESSES = Sql.of("find_addresses");
  private static final Sql SAVE_CHANGE = Sql.of("save_change");
  private static final Sql SET_CODE = Sql.of("set_code");
  private static final Sql REDEEM_CODE = Sql.of("redeem_code");
  private static final Sql FIND_OTHER_OWNER = Sql.of("find_other_owner");
  private static final Duration LINK_LIFETIME = Duration.ofDays(1);

  record Addresses(@Nullable String current, @Nullable String pending) {}

  enum Verification {
    DONE,
    INVALID_CODE,
    TAKEN
  }

  private record Pending(String email, String language) {}

  Optional<Addresses> find(UserId user, Instant now) {
    return database
        .query(FIND_ADDRESSES)
        .set("user_id", user)
        .set("now", now)
        .one(row -> new Addresses(row.getString(1), row.getString(2)));
  }

  /**
   * Replaces the pending address and queues its verification email.
   *
   * @return empty on success, or the time to wait if the user's limit is reached or the queue is
   *     full
   */
  Optional<Duration> request(UserId user, String email, String language, Actor by, Instant now) {
    return database.transact(
        "request an email change",
        connection -> {
          Optional<Duration> wait = EmailRateLimit.VERIFICATIONS.charge(connection, user, 1, now);
          if (wait.isPresent()) {
            return wait;
          }
          CredentialRevocation.requireValid(connection, by.credential());
          SAVE_CHANGE
              .on(connection)
              .set("user_id", user)
              .set("email", email)
              .set("language", language)
              .set("expires_at", now.plus(LINK_LIFETIME))
              .update();
          if (!EmailOutbox.enqueue(
              connection,
              new Purpose.VerifyAddress(user, email),
              language,
              now,
              EmailOutbox.MAX_QUEUE_SIZE)) {
            connection.rollback();
            return Optional.of(Duration.ofMinutes(1));
          }
          return Optional.<Duration>empty();
        });
  }

  /** Returns a new verification code, or empty if the address is no longer pending. */
  Optional<String> issueCode(UserId user, String email, Instant now) {
    String code = new Secrets().newCode();
    return database
            .query(SET_CODE)
            .set("hash", Secrets.hash(code).value())
            .set("user_id", user)
            .set("email", email)
            .set("now", now)
            .updateAny()
        ? Optional.of(code)
        : Optional.empty();
  }

  /** Consumes a code, and makes the pending address the account's unless another account has it. */
  Verification verify(UserId user, String code, Actor by, Instant now) {
    return database.transact(
        "verify an email address",
        connection -> {
          AccountNames before = AccountNames.lock(connection, user);
          Pending pending =
              REDEEM_CODE
                  .on(connection)
                  .set("user_id", user)
                  .set("hash", Secrets.hash(code).value())
                  .set("now", now)
                  .one(row -> new Pending(row.getString(1), row.getString(2)))
                  .orElse(null);
          if (pending == null) {
            return Verification.INVALID_CODE;
          }
          if (FIND_OTHER_OWNER
              .on(connection)
              .set("email", pending.email())
              .set("user_id", user)
              .exists()) {
            return Verification.TAKEN;
          }
          apply(connection, before, pending, by, now);
          return Verification.DONE;
        });
  }

  /** Removes the current and the pending address. */
  void remove(UserId user, String language, Actor by, Instant now) {
    database.transact(
        "remove an email address",
        connection -> {
          apply(
              connection, AccountNames.lock(connection, user), new Pending("", language), by, now);
          return ERASE_USER.on(connection).set("user_id", user).update();
        });
  }

  void cancel(UserId user) {
    database.query(ERASE_USER).set("user_id", user).update();
  }

  private static void apply(
      Connection connection, AccountNames before, Pending change, Actor by, Instant now)
      throws SQLException {
    UserAdminStore.setEmail(connection, before.user(), change.email(), by, now);
    String old = before.email();
    if (old != null && !old.equalsIgnoreCase(change.email())) {
      // A full queue must not hide the change from the owner of the old address.
      EmailOutbox.enqueue(
          connection,
          new Purpose.AddressChanged(before.user(), old),
          change.language(),
          now,
          Integer.MAX_VALUE);
    }
  }

  Optional<EmailOutbox.Recipient> recipient(UserId user, String address) {
    return new UserStore(database)
        .find(user)
        .filter(Predicate.not(User::isDeleted))
        .map(found -> new EmailOutbox.Recipient(found.username(), found.displayName(), address));
  }
}
