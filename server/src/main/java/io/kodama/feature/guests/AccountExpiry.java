package io.kodama.feature.guests;

import io.kodama.core.auth.RevocationCache;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.AccountDeactivation;
import io.kodama.core.user.DeactivationSource;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Deactivates the accounts whose end date has passed, except the last administrator. Several
 * processes may run it at once.
 */
record AccountExpiry(
    ChatDatabase database, RevocationCache revocations, ItemGuard guard, InstantSource clock) {
  private static final Sql LIST_EXPIRED = Sql.of("list_expired");
  private static final Sql LOCK_EXPIRED = Sql.of("lock_expired");
  private static final int BATCH_SIZE = 1_000;

  /** Returns whether an account expires soon. */
  boolean runOnce() {
    Instant now = clock.instant();
    boolean expiresSoon = !listExpired(now.plus(ChangeSignal.LOOKAHEAD), 1).isEmpty();
    AtomicBoolean hasChanged = new AtomicBoolean(expiresSoon);
    while (hasChanged.getAndSet(false)) {
      guard.run(
          listExpired(now, BATCH_SIZE),
          user -> "user " + user,
          users -> {
            if (deactivate(users, now)) {
              hasChanged.set(true);
              revocations.refresh();
            }
          },
          _ -> {});
    }
    return expiresSoon;
  }

  private List<UserId> listExpired(Instant at, int limit) {
    return database
        .query(LIST_EXPIRED)
        .set("now", at)
        .set("limit", limit)
        .all(row -> new UserId(row.getLong(1)));
  }

  private boolean deactivate(List<UserId> users, Instant now) {
    return database.transact(
        "deactivate expired accounts",
        connection -> {
          AccountDeactivation.lockAdmins(connection); // first, as in every change of an account
          List<UserId> expired =
              LOCK_EXPIRED
                  .on(connection)
                  .set("now", now)
                  .setLongs("user_ids", users, UserId::value)
                  .all(row -> new UserId(row.getLong(1)));
          return !AccountDeactivation.deactivateAll(
                  connection, expired, DeactivationSource.EXPIRY, Actor.OPERATOR, "expired", now)
              .isEmpty();
        });
  }
}
