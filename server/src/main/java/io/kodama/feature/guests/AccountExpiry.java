package io.kodama.feature.guests;

import io.kodama.core.auth.RevocationCache;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.user.AccountDeactivation;
import io.kodama.core.user.DeactivationSource;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * Deactivates the accounts whose end date has passed, except the last administrator. Several
 * processes may run it at once.
 */
record AccountExpiry(ChatDatabase database, RevocationCache revocations, InstantSource clock) {
  private static final Sql LIST_EXPIRED = Sql.of("list_expired");
  private static final Sql LOCK_EXPIRED = Sql.of("lock_expired");
  private static final int BATCH_SIZE = 1_000;

  /** Returns whether an account expires soon. */
  boolean runOnce() {
    Instant now = clock.instant();
    boolean expiresSoon = hasExpired(now.plus(ChangeSignal.LOOKAHEAD));
    while (expiresSoon && hasExpired(now) && deactivateBatch(now)) {
      revocations.refresh();
    }
    return expiresSoon;
  }

  private boolean hasExpired(Instant at) {
    return database.query(LIST_EXPIRED).set("now", at).exists();
  }

  private boolean deactivateBatch(Instant now) {
    return database.transact(
        "deactivate expired accounts",
        connection -> {
          AccountDeactivation.lockAdmins(connection); // first, as in every change of an account
          List<UserId> expired =
              LOCK_EXPIRED
                  .on(connection)
                  .set("now", now)
                  .set("limit", BATCH_SIZE)
                  .all(row -> new UserId(row.getLong(1)));
          return !AccountDeactivation.deactivateAll(
                  connection, expired, DeactivationSource.EXPIRY, Actor.OPERATOR, "expired", now)
              .isEmpty();
        });
  }
}
