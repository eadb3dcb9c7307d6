package io.kodama.feature.notifications.diagnostics;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.DeviceId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the stored facts of delivery reports. */
record DeliveryFacts(ChatDatabase database) {
  /** The number of rule changes that pruning keeps per user. */
  private static final int MAX_HISTORY = 500;

  private static final Sql FIND_MEMBER = Sql.of("find_member_facts");
  private static final Sql LIST_DEVICES = Sql.of("list_report_devices");
  private static final Sql FIND_WAITING = Sql.of("find_waiting_pushes");
  private static final Sql LIST_RECENT_ROOMS = Sql.of("list_recent_rooms");
  private static final Sql PRUNE = Sql.of("prune_rule_history");

  /**
   * @param undecided whether the planner has yet to process the message
   * @param rule the rule that suppressed the notification when the message was stored
   */
  record MemberFacts(
      @Nullable String roomName,
      long readSeq,
      long threadReadSeq,
      boolean undecided,
      @Nullable DeliveryStatus rule,
      @Nullable Instant pausedUntil) {
    boolean hasRead(Message message) {
      return message.seq() <= (message.placement().isShownInRoom() ? readSeq : threadReadSeq);
    }
  }

  /**
   * @param sessionDevice the ID under which its receipts are recorded
   * @param push the kind of its push subscription
   */
  record KnownDevice(
      DeviceId id, DeviceId sessionDevice, @Nullable String client, @Nullable String push) {}

  /**
   * Returns empty if the user is not a member of the room.
   *
   * @param startedThread whether the user wrote the thread's first message, and therefore follows
   *     from the first reply
   */
  Optional<MemberFacts> findMember(
      UserId user, Message message, Instant storedAt, boolean tooOld, boolean startedThread) {
    return database
        .query(FIND_MEMBER)
        .set("user_id", user)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .set("author_id", message.userId())
        .set("client_id", message.clientId().toString())
        .set("accepted_at", message.timestamp())
        .set("at", storedAt)
        .set("too_old", tooOld)
        .set("is_notice", database.noticeTypes().contains(message.messageType()))
        .set("deleted", message.isDeleted())
        .set("silent", message.placement().quiet())
        .set("in_room", message.placement().isShownInRoom())
        .setOrNull("thread_seq", message.placement().threadSeq())
        .set("started_thread", startedThread)
        .set("max_history", MAX_HISTORY)
        .one(Query.mapTo(MemberFacts.class));
  }

  List<KnownDevice> listDevices(UserId user) {
    return database
        .query(LIST_DEVICES)
        .set("user_id", user)
        .all(
            row ->
                new KnownDevice(
                    new DeviceId(row.getString(1)),
                    new DeviceId(row.getString(2)),
                    row.getString(3),
                    row.getString(4)));
  }

  /** Returns when each pending notification that covers the message is due. */
  Map<DeviceId, Instant> findWaiting(UserId user, Message message) {
    return database
        .query(FIND_WAITING)
        .set("user_id", user)
        .set("room_id", message.roomId())
        .set("seq", message.seq())
        .set("accepted_at", message.timestamp())
        .toMap(row -> new DeviceId(row.getString(1)), row -> SqlValues.instant(row, 2));
  }

  /** Returns the newest sequence numbers of the user's most recently active rooms. */
  Map<RoomId, Long> listRecentRooms(UserId user, @Nullable RoomId only, Instant since, int limit) {
    return database
        .query(LIST_RECENT_ROOMS)
        .set("user_id", user)
        .setOrNull("room_id", only == null ? null : only.value())
        .set("since", since)
        .set("limit", limit)
        .toMap(row -> new RoomId(row.getLong(1)), row -> row.getLong(2));
  }

  void pruneHistory(Instant before) {
    database.query(PRUNE).set("before", before).set("max_history", MAX_HISTORY).update();
  }
}
