package io.kodama.feature.email;

import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A sliding-window limit on emails per user. It is charged in the transaction that queues the
 * emails, so a rollback refunds it, and it holds across servers and restarts.
 */
enum EmailRateLimit {
  INVITATIONS("invite", EmailOutbox.MAX_INVITATIONS_PER_DAY, Duration.ofDays(1)),
  VERIFICATIONS("verify", 5, Duration.ofHours(1)),
  RESETS("reset", EmailOutbox.MAX_RESETS_PER_HOUR, Duration.ofHours(1));

  private static final Sql LOCK = Sql.of("lock_email_usage");
  private static final Sql LIST_EMAIL_USAGE = Sql.of("list_email_usage");
  private static final Sql INSERT_EMAIL_USAGE = Sql.of("insert_email_usage");

  private final String kind;
  private final int limit;
  private final Duration window;

  EmailRateLimit(String kind, int limit, Duration window) {
    this.kind = kind;
    this.limit = limit;
    this.window = window;
  }

  /**
   * Charges all of the emails or none. Locks the user's row until the transaction ends.
   *
   * @param count 1 to the limit
   * @return empty if they were charged, otherwise the time until they fit
   */
  Optional<Duration> charge(Connection connection, UserId user, int count, Instant now)
      throws SQLException {
    if (count < 1 || count > limit) {
      throw new IllegalArgumentException("count must be 1 to " + limit + ": " + count);
    }
    LOCK.on(connection).set("user_id", user).run();
    List<Instant> expiries =
        LIST_EMAIL_USAGE
            .on(connection)
            .set("user_id", user)
            .set("kind", kind)
            .set("now", now)
            .all(row -> SqlValues.instant(row, 1));
    int excess = expiries.size() + count - limit;
    if (excess > 0) {
      return Optional.of(Duration.between(now, expiries.get(excess - 1)));
    }
    INSERT_EMAIL_USAGE
        .on(connection)
        .set("user_id", user)
        .set("kind", kind)
        .set("expires_at", now.plus(window))
        .set("count", count)
        .update();
    return Optional.empty();
  }
}
