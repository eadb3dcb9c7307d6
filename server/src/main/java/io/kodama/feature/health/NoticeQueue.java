package io.kodama.feature.health;

import io.kodama.model.UserId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.WorkQueue;
import io.kodama.platform.runtime.ChangeSignal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Delivers queued notifications. A failed delivery is repeated when its lease has expired. */
record NoticeQueue(Database database, NoticePoster poster, Supplier<Optional<HealthMailer>> mailer)
    implements WorkQueue<NoticeQueue.Item> {

  static final Job JOB =
      Job.of("health-notifications", Duration.ofSeconds(5)).skipping(TextKey.SKIPPED_NOTIFICATION);

  private static final Duration MAX_AGE = Duration.ofDays(7);

  static final Sql ERASE_USER = Sql.of("erase_user");

  private static final Sql ADD = Sql.of("add_notifications");
  private static final Sql CLAIM = Sql.of("claim_notifications");
  private static final Sql DELETE = Sql.of("delete_notification");
  private static final Sql GET_BACKLOG = Sql.of("get_notification_backlog");

  /**
   * @param obsolete whether it is too old, or its recipient is no longer an administrator
   */
  record Item(
      long id,
      UserId user,
      boolean isEmail,
      @Nullable String address,
      UUID clientId,
      HealthNotice notice,
      boolean obsolete) {}

  /** Queues a direct message, and optionally an email. */
  static void add(
      Connection connection, UserId user, HealthNotice notice, boolean withEmail, Instant now)
      throws SQLException {
    ADD.on(connection)
        .set("user_id", user)
        .set("subject", notice.subject())
        .set("body", notice.body())
        .set("is_disk_full", notice.isDiskFull())
        .set("with_email", withEmail)
        .set("now", now)
        .update();
  }

  @Override
  public Limits limits() {
    return new Limits(1, Duration.ofMinutes(5));
  }

  @Override
  public List<Item> claim(Instant now, Instant leaseEnd, int limit) {
    return database
        .query(CLAIM)
        .set("now", now)
        .set("lease_end", leaseEnd)
        .set("limit", limit)
        .set("expired", now.minus(MAX_AGE))
        .all(Query.mapTo(Item.class));
  }

  @Override
  public String key(Item item) {
    return "notification " + item.id() + " for user " + item.user();
  }

  @Override
  public void process(Item item) {
    if (item.obsolete() || deliver(item)) {
      delete(item);
    }
  }

  private boolean deliver(Item item) {
    if (!item.isEmail()) {
      return poster.post(item.user(), item.clientId(), item.notice());
    }
    String address = item.address();
    return address == null
        || mailer.get().map(smtp -> smtp.send(item.user(), address, item.notice())).orElse(true);
  }

  @Override
  public void setAside(Item item) {
    delete(item);
  }

  private void delete(Item item) {
    database.query(DELETE).set("notification_id", item.id()).update();
  }

  @Override
  public ChangeSignal changes(Database source) {
    return source.commitMonitor().changes("health_notifications");
  }

  @Override
  public Backlog backlog(Instant now) {
    return database.query(GET_BACKLOG).single(Backlog::read);
  }
}
