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

  public void add(Actor actor, Action action, String target, Instant now) {
    database.autocommit(
        "add to the audit log",
        connection -> {
          new AuditLogWriter(connection, actor, now).add(action, target);
          return true;
        });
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

  /** The audited actions. Later releases may add more. */
  public enum Action {
    SETTINGS_CHANGED,
    INVITE_MADE,
    INVITE_ENDED,
    USER_REGISTERED,
    USER_CHANGED,
    USER_DEACTIVATED,
    USER_REACTIVATED,
    USER_REMOVED,
    ADMIN_NAMED,
    ADMIN_ENDED,
    RESET_MADE,
    PASSWORD_RESET,
    API_KEY_MADE,
    API_KEY_REVOKED,
    SIGN_IN_REFUSED,
    IDENTITY_LINKED,
    IDENTITY_REMOVED,
    SECOND_STEP_ON,
    SECOND_STEP_OFF,
    RECOVERY_CODE_USED,
    MAIL_REFUSED,
    SIGN_IN_ENDED,
    PASSKEY_ADDED,
    PASSKEY_REMOVED,
    SIGN_IN_CODE_CREATED,
    SIGN_IN_CODE_USED,
    RETENTION_CHANGED,
    HOLD_MADE,
    HOLD_RELEASED,
    HOLD_EXPORTED,
    DATA_EXPORTED,
    ROOM_ARCHIVED,
    ROOM_RESTORED,
    ROOM_HANDED_OVER,
    ROOM_DELETED,
    WEBHOOK_MADE,
    WEBHOOK_ENDED,
    ASSISTANT_ADDED,
    ASSISTANT_REMOVED,
    LISTENER_ADDED,
    LISTENER_CONFIRMED,
    LISTENER_REMOVED,
    ROOMS_EXPORTED,
    BOT_ADDED,
    BOT_CHANGED,
    BOT_RENEWED,
    BOT_REMOVED,
    USER_CREATED,
    IMPORT_STARTED,
    TOKEN_ISSUED,
    CREDENTIAL_REVOKED,
    GROUP_CREATED,
    GROUP_CHANGED,
    GROUP_DELETED,
    GROUP_MEMBER_ADDED,
    GROUP_MEMBER_REMOVED,
    DIRECTORY_SYNCED,
    DIRECTORY_SYNC_STOPPED,
    USER_BLOCKED,
    USER_UNBLOCKED,
    MESSAGE_REPORTED,
    REPORT_CLOSED,
    REPORT_REOPENED,
    REPORTED_MESSAGE_DELETED,
    USER_BANNED,
    USER_UNBANNED,
    SLOW_MODE_CHANGED
  }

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
