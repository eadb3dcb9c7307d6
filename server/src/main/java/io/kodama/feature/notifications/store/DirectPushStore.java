package io.kodama.feature.notifications.store;

import io.kodama.feature.notifications.store.CallPushStore.StopReason;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.jobs.Backlog;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The queue of reminders, test notifications and {@linkplain CallPushStore calls}, which go to all
 * of a user's devices without delay. Any process can enqueue. Processes with the push role send,
 * because the others may have no route to the push services.
 */
public record DirectPushStore(Database database) {
  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql ENQUEUE = Sql.of("enqueue_direct_push");
  private static final Sql HAS_DUE = Sql.of("has_due_direct_push");
  private static final Sql LEASE = Sql.of("lease_direct_pushes");
  private static final Sql RELEASE = Sql.of("release_direct_push");
  private static final Sql DELETE = Sql.of("delete_direct_push");
  private static final Sql FIND_RESULTS = Sql.of("find_direct_push_results");
  private static final Sql PRUNE = Sql.of("prune_direct_pushes");

  /**
   * @param roomId null for a test notification
   * @param attempts the number of earlier attempts
   * @param call null unless it starts or stops ringing
   * @param notice null unless it is about a request
   */
  public record DirectPush(
      long id,
      UserId userId,
      DeviceId deviceId,
      Subscription subscription,
      @Nullable RoomId roomId,
      long seq,
      Instant createdAt,
      int attempts,
      @Nullable IncomingCall call,
      @Nullable RequestNotice notice) {

    public boolean isRing() {
      return call != null && call.stopReason() == null;
    }
  }

  /**
   * @param roomName null for a direct room
   * @param stopReason null while the call rings
   */
  public record IncomingCall(
      long id, String callerName, @Nullable String roomName, @Nullable StopReason stopReason) {}

  /**
   * Queues a reminder in the caller's transaction. It is dropped if the message is deleted or the
   * user leaves the room first.
   */
  public static void enqueueReminder(
      Connection connection, UserId user, RoomId room, long seq, Instant now) throws SQLException {
    ENQUEUE
        .on(connection)
        .set("user_id", user)
        .set("room_id", room)
        .set("seq", seq)
        .set("now", now)
        .run();
  }

  public void enqueueReminder(UserId user, RoomId room, long seq, Instant now) {
    database.autocommit(
        "enqueue a reminder",
        connection -> {
          enqueueReminder(connection, user, room, seq, now);
          return true;
        });
  }

  /** Returns one ID for each subscribed device. The results are kept for at least a minute. */
  public List<Long> enqueueTest(UserId user, Instant now) {
    return database
        .query(ENQUEUE)
        .set("user_id", user)
        .setOrNull("room_id", null)
        .setOrNull("seq", null)
        .set("now", now)
        .all(row -> row.getLong(1));
  }

  public Map<DeviceId, PushResult> findResults(List<Long> ids) {
    return database
        .query(FIND_RESULTS)
        .setLongs("push_ids", ids, id -> id)
        .toMap(row -> new DeviceId(row.getString(1)), PushResult::read);
  }

  /**
   * Leases due notifications. They become due again at {@code until}, in case the caller crashes.
   */
  public List<DirectPush> leaseDue(Instant now, Instant until, int limit) {
    // Most polls find nothing, and this statement is much cheaper to plan.
    if (!database.query(HAS_DUE).set("now", now).exists()) {
      return List.of();
    }
    return database
        .query(LEASE)
        .set("now", now)
        .set("until", until)
        .set("ring_cutoff", now.minus(CallPushStore.RING_DURATION))
        .set("limit", limit)
        .all(
            row ->
                new DirectPush(
                    row.getLong("push_id"),
                    new UserId(row.getLong("user_id")),
                    new DeviceId(row.getString("device_id")),
                    DeviceStore.readSubscription(row),
                    row.getObject("room_id") == null ? null : new RoomId(row.getLong("room_id")),
                    row.getLong("seq"),
                    SqlValues.instant(row, "created_at"),
                    row.getInt("attempts"),
                    row.getObject("call_id") == null ? null : readCall(row),
                    readNotice(row)));
  }

  private static @Nullable RequestNotice readNotice(ResultSet row) throws SQLException {
    String notice = row.getString("notice");
    return notice == null ? null : RequestNotice.valueOf(notice.toUpperCase(Locale.ROOT));
  }

  private static IncomingCall readCall(ResultSet row) throws SQLException {
    String reason = row.getString("stop_reason");
    return new IncomingCall(
        row.getLong("call_id"),
        Objects.requireNonNullElse(row.getString("display_name"), "?"),
        row.getString("name"),
        reason == null ? null : StopReason.valueOf(reason.toUpperCase(Locale.ROOT)));
  }

  /**
   * @param retryAt null if the result is final
   */
  public void release(DirectPush push, PushResult result, @Nullable Instant retryAt) {
    database
        .query(RELEASE)
        .set("push_id", push.id())
        .set("outcome", result.outcome())
        .set("detail", result.detail())
        .set("retry_at", retryAt)
        .set("is_ring", push.isRing())
        .update();
  }

  public void delete(DirectPush push) {
    database.query(DELETE).set("push_id", push.id()).update();
  }

  /** Deletes finished notifications. */
  public void prune(Instant now) {
    database.query(PRUNE).set("now", now).update();
  }

  public Backlog backlog() {
    return database.query(GET_BACKLOG).single(Backlog::read);
  }
}
