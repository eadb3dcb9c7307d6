package io.kodama.core.audit;

import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.UserId;
import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The audit log of administrative actions, registrations and rejected sign-ins. The other stores
 * audit a change in the transaction that makes it. Only events that change nothing are added here.
 */
public record AuditStore(ChatDatabase database) {

  private static final Sql LIST_AUDIT_ENTRIES = Sql.of("list_audit_entries");

  /** Time bounds that include all entries. */
  private static final Instant MIN_TIME = Instant.EPOCH;

  private static final Instant MAX_TIME = Instant.parse("9999-01-01T00:00:00Z");

  public void add(Actor actor, AuditEvent event, Instant now) {
    database.autocommit(
        "add to the audit log",
        connection -> {
          new AuditLogWriter(connection, actor, now).add(event);
          return true;
        });
  }

  public void add(Actor actor, Action action, String target, Instant now) {
    add(actor, action.on(target), now);
  }

  /**
   * Lists entries, newest first.
   *
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<Entry> list(Filter filter, @Nullable String cursor, int limit) {
    long before = KeysetPagination.upperBound(cursor);
    return KeysetPagination.slice(
        database.read(
            "read the audit log",
            connection -> {
              UserId user = filter.person();
              Instant since = filter.since();
              Instant until = filter.until();
              return LIST_AUDIT_ENTRIES
                  .on(connection)
                  .set("before", before)
                  .set("since", since == null ? MIN_TIME : since)
                  .set("until", until == null ? MAX_TIME : until)
                  .set("action", filter.action())
                  .setOrNull("person", user == null ? null : user.value())
                  .set("limit", limit + 1)
                  .all(AuditStore::readEntry);
            }),
        limit,
        Entry::number);
  }

  private static Entry readEntry(ResultSet row) throws SQLException {
    Long user = SqlValues.longOrNull(row, 3);
    return new Entry(
        row.getLong(1),
        SqlValues.instant(row, 2),
        new Actor(user == null ? null : new UserId(user), row.getString(4), row.getString(7)),
        row.getString(5),
        row.getString(6),
        row.getString(8));
  }

  /**
   * Selects audit log entries.
   *
   * @param person the user who is the actor or the target; null for all
   * @param action the action's name in the API; null for all
   * @param since the inclusive lower bound; null for none
   * @param until the exclusive upper bound; null for none
   */
  public record Filter(
      @Nullable UserId person,
      @Nullable String action,
      @Nullable Instant since,
      @Nullable Instant until) {}

  /**
   * An audit log entry.
   *
   * @param action the action's name in the API
   * @param target an ID or a name; empty for the server itself
   * @param detail human-readable text
   */
  public record Entry(
      long number,
      Instant timestamp,
      Actor actor,
      String action,
      String target,
      @Nullable String detail) {}
}
