package io.kodama.feature.slack.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.integrations.bots.BotFeatures;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Backlog;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of Slack bots and their queued events. {@link BotEventQueue} adds and removes
 * subscriptions, and queues changes. Thread-safe; calls block.
 */
record BotEventStore(Database database) {

  private static final int DELETE_BATCH_SIZE = 10_000;

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql FIND_RECEIVER = Sql.of("find_receiver");
  private static final Sql LEASE_NEXT = Sql.of("lease_next_subscription");
  private static final Sql CHECK_LEASE = Sql.of("check_lease");
  private static final Sql RELEASE_LEASE = Sql.of("release_lease");
  private static final Sql RELEASE_ALL = Sql.of("release_all");
  private static final Sql QUEUE_MESSAGES = Sql.of("queue_messages");
  private static final Sql QUEUE_OPENED = Sql.of("queue_opened");
  private static final Sql QUEUE_GREETING = Sql.of("queue_greeting");
  private static final Sql QUEUE_PREPARED = Sql.of("queue_prepared");
  private static final Sql LIST_DUE_EVENTS = Sql.of("list_due_events");
  private static final Sql RECORD_FAILED_ATTEMPT = Sql.of("record_failed_attempt");
  private static final Sql RESTART_RETRIES = Sql.of("restart_retries");
  private static final Sql DELETE_EVENTS = Sql.of("delete_events");
  private static final Sql DELETE_EXPIRED_EVENTS = Sql.of("delete_expired_events");

  /**
   * A bot and its current credentials.
   *
   * @param endpoint null for Socket Mode
   */
  record Receiver(
      UserId bot, long tokenId, @Nullable CallbackEndpoint endpoint, BotFeatures features) {}

  /**
   * A leased subscription.
   *
   * @param roomId null for the events that belong to no room
   * @param queuedSeq the newest message whose events were queued
   * @param expiresAt also identifies the lease
   */
  record Lease(
      Receiver receiver,
      long subscriptionId,
      @Nullable RoomId roomId,
      long queuedSeq,
      Instant expiresAt) {}

  Optional<Receiver> findReceiver(UserId bot) {
    return database.query(FIND_RECEIVER).set("user_id", bot).one(BotEventStore::readReceiver);
  }

  private static Receiver readReceiver(ResultSet row) throws SQLException {
    return new Receiver(
        new UserId(row.getLong("user_id")),
        row.getLong("token_id"),
        BotStore.readEndpoint(row),
        BotFeatures.fromJson(row.getString("features")));
  }

  /**
   * Leases the subscription with pending events that has been due for longest.
   *
   * @param connected the tokens that have a socket on this node
   */
  Optional<Lease> leaseNext(Instant now, Instant until, Set<Long> connected, Set<UserId> excluded) {
    return database
        .query(LEASE_NEXT)
        .set("now", now)
        .set("until", until)
        .setLongs("connected", connected, id -> id)
        .setLongs("excluded", excluded, UserId::value)
        .one(
            row ->
                new Lease(
                    readReceiver(row),
                    row.getLong("subscription_id"),
                    row.getObject("room_id") == null ? null : new RoomId(row.getLong("room_id")),
                    row.getLong("queued_seq"),
                    until));
  }

  /** Whether the lease holds, and the bot still has the subscription, its token and its URL. */
  boolean isValid(Lease lease) {
    return withLease(CHECK_LEASE, lease).set("token_id", lease.receiver().tokenId()).exists();
  }

  void release(Lease lease, Instant dueAt) {
    withLease(RELEASE_LEASE, lease).set("due_at", dueAt).update();
  }

  /** Ends all leases and backoffs. */
  void releaseAll() {
    database.query(RELEASE_ALL).update();
  }

  /** Queues the events of new messages and advances the checkpoint, if the lease holds. */
  void queueMessages(
      Lease lease,
      List<Message> messages,
      boolean allMessages,
      Predicate<Message> mayMention,
      long queuedSeq) {
    withLease(QUEUE_MESSAGES, lease)
        .set("queued_seq", queuedSeq)
        .set("all_messages", allMessages)
        .setLongs("seqs", messages, Message::seq)
        .setTimes("times", messages, Message::timestamp)
        .setFlags("mentioned", messages, mayMention::test)
        .setFlags(
            "roots",
            messages,
            message ->
                message.placement().threadSeq() == null
                    && !message.userId().equals(lease.receiver().bot()))
        .update();
  }

  private PooledQuery withLease(Sql sql, Lease lease) {
    return database
        .query(sql)
        .set("subscription_id", lease.subscriptionId())
        .set("lease", lease.expiresAt());
  }

  void queueOpened(UserId user, RoomId room) {
    database.query(QUEUE_OPENED).set("user_id", user).set("room_id", room).update();
  }

  void queueGreeting(UserId user, RoomId room) {
    database.query(QUEUE_GREETING).set("user_id", user).set("room_id", room).update();
  }

  boolean queuePrepared(UserId bot, @Nullable RoomId room, ObjectNode event) {
    return database
        .query(QUEUE_PREPARED)
        .set("user_id", bot)
        .set("room_id", room == null ? 0 : room.value())
        .set("type", event.path("type").asText())
        .set("event", event.toString())
        .updateAny();
  }

  /** Returns the next events in the order of their room. */
  List<BotEvent> listDue(Lease lease, Instant now, int limit) {
    return database
        .query(LIST_DUE_EVENTS)
        .set("has_room", lease.roomId() != null)
        .set("subscription_id", lease.subscriptionId())
        .set("now", now)
        .set("limit", limit)
        .all(Query.mapTo(BotEvent.class));
  }

  /** Counts an attempt. Until the given time, later events overtake this one. */
  void recordFailedAttempt(BotEvent event, String reason, Instant dueAt) {
    database
        .query(RECORD_FAILED_ATTEMPT)
        .set("event_id", event.id())
        .set("reason", reason)
        .set("due_at", dueAt)
        .update();
  }

  /** Makes a bot's unacknowledged events due, with all of their retries. */
  void restartRetries(UserId bot) {
    database.query(RESTART_RETRIES).set("user_id", bot).update();
  }

  void delete(List<Long> eventIds) {
    database.query(DELETE_EVENTS).setLongs("event_ids", eventIds, id -> id).update();
  }

  void deleteOlderThan(Instant time) {
    int deleted;
    do {
      deleted =
          database
              .write(DELETE_EXPIRED_EVENTS)
              .set("before", time)
              .set("limit", DELETE_BATCH_SIZE)
              .update();
    } while (deleted == DELETE_BATCH_SIZE);
  }

  Backlog backlog(Instant now, Set<Long> connected) {
    return database
        .query(GET_BACKLOG)
        .set("now", now)
        .setLongs("connected", connected, id -> id)
        .single(Backlog::read);
  }
}
