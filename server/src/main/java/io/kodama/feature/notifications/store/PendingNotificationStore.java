package io.kodama.feature.notifications.store;

import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.Range;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.UnreadMessageReader.CountRequest;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.DeviceId;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import io.kodama.model.NotificationLevel;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.jobs.Backlog;
import io.kodama.platform.runtime.ChangeSignal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pending push notifications and their due times. They are derived only from committed messages, so
 * producers need not request a notification and none can be missed.
 *
 * <p>Several servers may call concurrently. Work is leased: if a server crashes, another server
 * takes over and may repeat the work.
 */
public record PendingNotificationStore(ChatDatabase database) {

  private static final Sql GET_BACKLOG = Sql.of("get_backlog");
  private static final Sql LIST_UNREAD_MEMBERS = Sql.of("list_unread_members");
  private static final Sql LIST_PUSH_CANDIDATES = Sql.of("list_push_candidates");
  private static final Sql LIST_THREAD_FOLLOWERS = Sql.of("list_thread_followers");
  private static final Sql FIND_GROUP_RECIPIENTS = Sql.of("find_group_recipients");
  private static final Sql FIND_KNOWN_NAMES = Sql.of("find_known_names");
  private static final Sql UPSERT_NOTIFICATIONS = Sql.of("upsert_notifications");
  private static final Sql UPSERT_MENTION_NOTIFICATIONS = Sql.of("upsert_mention_notifications");
  private static final Sql HAS_DUE = Sql.of("has_due_notification");
  private static final Sql DELETE_SENT_NOTIFICATIONS = Sql.of("delete_sent_notifications");
  private static final Sql LEASE_DUE_NOTIFICATIONS = Sql.of("lease_due_notifications");
  private static final Sql FIND_NOTIFICATION_DETAILS = Sql.of("find_notification_details");
  private static final Sql LIST_UNREAD_ROOMS = Sql.of("list_unread_rooms");
  private static final Sql RELEASE_NOTIFICATIONS = Sql.of("release_notifications");

  /** All batch writers use this order, which prevents deadlocks. */
  private static final Comparator<PendingNotification> LOCK_ORDER =
      Comparator.comparing(PendingNotification::roomId)
          .thenComparing(PendingNotification::userId)
          .thenComparing(notification -> notification.deviceId().value());

  /** For more members, one index range is cheaper than a lookup for each. */
  private static final int MAX_FOLLOWER_LOOKUPS = 20;

  private record FollowerRange(ThreadKey thread, long firstUser, long lastUser) {}

  /** Returns a signal that follows commits while there are notifications. */
  public ChangeSignal changes() {
    return database.commitMonitor().changes("push_notices");
  }

  /**
   * Returns the next members of each room, by user ID. Omits rooms without any, and may omit
   * members without a device.
   */
  public Map<RoomId, List<UserId>> listUnreadMembers(
      Collection<MemberCursor> rooms, int limitEach) {
    return database
        .query(LIST_UNREAD_MEMBERS)
        .setLongs("room_ids", rooms, room -> room.roomId().value())
        .setLongs("seqs", rooms, MemberCursor::seq)
        .setLongs("after_users", rooms, MemberCursor::afterUser)
        .set("limit", limitEach)
        .toMap(
            row -> new RoomId(row.getLong(1)),
            row -> Stream.of((Long[]) row.getArray(2).getArray()).map(UserId::new).toList());
  }

  /** Lists the devices of those given members who have notifications enabled for their room. */
  public List<Candidate> listCandidates(Map<RoomId, List<UserId>> members, Instant now) {
    List<Map.Entry<RoomId, UserId>> pairs = new ArrayList<>();
    members.forEach((room, users) -> users.forEach(user -> pairs.add(Map.entry(room, user))));
    if (pairs.isEmpty()) {
      return List.of();
    }
    return database
        .query(LIST_PUSH_CANDIDATES)
        .set("now", now)
        .setLongs("room_ids", pairs, pair -> pair.getKey().value())
        .setLongs("user_ids", pairs, pair -> pair.getValue().value())
        .all(
            row ->
                new Candidate(
                    new RoomId(row.getLong("room_id")),
                    new UserId(row.getLong("user_id")),
                    new DeviceId(row.getString("device_id")),
                    DeviceStore.parsePushKind(row.getString("kind")),
                    readMember(row)));
  }

  private static Member readMember(ResultSet row) throws SQLException {
    return new Member(
        row.getString("username_key"),
        DeviceStore.parseLevel(row.getString("notify")),
        row.getLong("read_seq"),
        SqlValues.instant(row, "joined_at"),
        Set.of((Long[]) row.getArray("keyword_seqs").getArray()));
  }

  /**
   * Returns the newest messages of each range, newest first, excluding deleted and silent messages.
   * Omits empty ranges.
   */
  public Map<Range, List<Message>> findNewestMessages(List<Range> ranges, int limitEach) {
    return database.messages().unread().findNewest(ranges, limitEach);
  }

  /** Returns the given names that resolve to a member of their room, with the current username. */
  public Map<MentionName, String> findKnownNames(Set<MentionName> names) {
    List<MentionName> queried = List.copyOf(names);
    return database
        .query(FIND_KNOWN_NAMES)
        .setLongs("room_ids", queried, name -> name.roomId().value())
        .setLongs("writer_ids", queried, name -> name.author().value())
        .setTexts("names", queried, MentionName::name)
        .set("max_mentioned", MessageChangeRules.MAX_MENTIONED_USERS)
        .toMap(row -> queried.get(row.getInt(1) - 1), row -> row.getString(2));
  }

  /** Returns the normalized usernames that messages mention through groups, as mutable sets. */
  public Map<MessageId, Set<String>> findGroupRecipients(Collection<Message> messages) {
    List<Message> queried =
        messages.stream()
            .filter(message -> !message.extras().groupMentions().isEmpty())
            .distinct()
            .toList();
    return queried.isEmpty()
        ? Map.of()
        : database
            .query(FIND_GROUP_RECIPIENTS)
            .setLongs("room_ids", queried, message -> message.roomId().value())
            .setLongs("seqs", queried, Message::seq)
            .toMap(
                row -> new MessageId(row.getLong(1)),
                row -> new HashSet<>(List.of((String[]) row.getArray(2).getArray())));
  }

  /**
   * Returns the followers of each thread and the last reply that each has read.
   *
   * @param members the users of interest in each thread's room; the result may have others
   */
  public Map<ThreadKey, Map<UserId, Long>> findThreadFollowers(
      Collection<ThreadKey> threads, Map<RoomId, Set<UserId>> members) {
    List<FollowerRange> ranges = new ArrayList<>();
    for (ThreadKey thread : threads) {
      Set<UserId> users = members.getOrDefault(thread.roomId(), Set.of());
      if (users.size() <= MAX_FOLLOWER_LOOKUPS) {
        users.forEach(user -> ranges.add(new FollowerRange(thread, user.value(), user.value())));
      } else {
        ranges.add(
            new FollowerRange(
                thread, Collections.min(users).value(), Collections.max(users).value()));
      }
    }
    return database.autocommit(
        "list the followers of " + threads.size() + " threads",
        connection -> {
          Map<ThreadKey, Map<UserId, Long>> followers = new HashMap<>();
          LIST_THREAD_FOLLOWERS
              .on(connection)
              .setLongs("room_ids", ranges, range -> range.thread().roomId().value())
              .setLongs("thread_seqs", ranges, range -> range.thread().seq())
              .setLongs("first_users", ranges, FollowerRange::firstUser)
              .setLongs("last_users", ranges, FollowerRange::lastUser)
              .all(
                  row ->
                      followers
                          .computeIfAbsent(
                              new ThreadKey(new RoomId(row.getLong(1)), row.getLong(2)),
                              _ -> new HashMap<>())
                          .put(new UserId(row.getLong(3)), row.getLong(4)));
          return followers;
        });
  }

  /**
   * Atomically creates pending notifications, or extends existing ones to newer messages. Repeating
   * a call has no effect until the {@link MessageConsumer} has advanced in the room.
   */
  public void upsert(List<PendingNotification> notifications) {
    if (notifications.isEmpty()) {
      return;
    }
    List<PendingNotification> ordered = new ArrayList<>(notifications);
    ordered.sort(LOCK_ORDER);
    database
        .query(UPSERT_NOTIFICATIONS)
        .setLongs("room_ids", ordered, n -> n.roomId().value())
        .setLongs("user_ids", ordered, n -> n.userId().value())
        .setTexts("device_ids", ordered, n -> n.deviceId().value())
        .setLongs("newest_seqs", ordered, PendingNotification::newestSeq)
        .setTimes("since", ordered, PendingNotification::since)
        .update();
    changes().signal(); // wakes the dispatcher without delay
  }

  /**
   * Atomically creates pending notifications for members who are newly mentioned by edits of
   * already processed messages.
   */
  public void upsertForEditedMentions(Collection<Edits> edits, Instant now) {
    if (edits.isEmpty()) {
      return;
    }
    database
        .query(UPSERT_MENTION_NOTIFICATIONS)
        .set("now", now)
        .setLongs("room_ids", edits, e -> e.roomId().value())
        .setLongs("decided_seqs", edits, Edits::processedSeq)
        .setLongs("after_revs", edits, Edits::afterRev)
        .setLongs("to_revs", edits, Edits::toRev)
        .update();
  }

  /** Leases due notifications, longest waiting first. */
  public List<Lease> leaseDue(Instant now, Instant until, int limit) {
    // Most polls find nothing, and this statement is much cheaper than the transaction.
    if (!database.query(HAS_DUE).set("now", now).exists()) {
      return List.of();
    }
    return database.transact(
        "lease due notifications",
        connection -> {
          DELETE_SENT_NOTIFICATIONS.on(connection).set("now", now).update();
          return LEASE_DUE_NOTIFICATIONS
              .on(connection)
              .set("now", now)
              .set("limit", limit)
              .set("until", until)
              .all(
                  row ->
                      new Lease(
                          new RoomId(row.getLong(1)),
                          new UserId(row.getLong(2)),
                          new DeviceId(row.getString(3)),
                          DeviceStore.parsePushKind(row.getString(4)),
                          until));
        });
  }

  /**
   * Loads the details of the notifications that the caller still holds. Omits obsolete ones, whose
   * device or member no longer exists or has disabled notifications.
   */
  public List<NotificationDetails> loadDetails(Collection<Lease> leases, Instant now) {
    return database
        .query(FIND_NOTIFICATION_DETAILS)
        .set("now", now)
        .setLongs("room_ids", leases, d -> d.roomId().value())
        .setLongs("user_ids", leases, d -> d.userId().value())
        .setTexts("device_ids", leases, d -> d.deviceId().value())
        .setTimes("until", leases, Lease::until)
        .all(PendingNotificationStore::readDetails);
  }

  private static NotificationDetails readDetails(ResultSet row) throws SQLException {
    Subscription subscription = DeviceStore.readSubscription(row);
    return new NotificationDetails(
        new Lease(
            new RoomId(row.getLong("room_id")),
            new UserId(row.getLong("user_id")),
            new DeviceId(row.getString("device_id")),
            subscription.kind(),
            SqlValues.instant(row, "due_at")),
        subscription,
        row.getBoolean("direct"),
        row.getString("name"),
        readMember(row),
        DeviceStore.readQuietHours(row),
        row.getLong("newest_seq"),
        SqlValues.instant(row, "since"),
        row.getInt("attempts"),
        SqlValues.longOrNull(row, "named_seq"),
        row.getObject("named_by") == null ? null : new UserId(row.getLong("named_by")));
  }

  /**
   * Counts each user's unread messages from other users, by room, up to 100 per room. Covers the
   * most recently active rooms in which the user is notified of all messages.
   *
   * @param notBefore older messages are not counted
   */
  public Map<UserId, Map<RoomId, Integer>> countUnread(
      Collection<UserId> users, Instant now, Instant notBefore) {
    Map<UserId, List<CountRequest>> rooms =
        database
            .query(LIST_UNREAD_ROOMS)
            .setLongs("user_ids", users, UserId::value)
            .set("now", now)
            .set("not_before", notBefore)
            .groupBy(
                row -> new UserId(row.getLong("user_id")),
                PendingNotificationStore::readCountRequest);
    Map<CountRequest, Integer> counts =
        database.messages().unread().count(rooms.values().stream().flatMap(List::stream).toList());
    Map<UserId, Map<RoomId, Integer>> unread = new HashMap<>();
    rooms.forEach(
        (user, requests) -> {
          for (CountRequest request : requests) {
            int count = counts.getOrDefault(request, 0);
            if (count > 0) {
              unread.computeIfAbsent(user, _ -> new HashMap<>()).put(request.room(), count);
            }
          }
        });
    return unread;
  }

  private static CountRequest readCountRequest(ResultSet row) throws SQLException {
    return new CountRequest(
        new RoomId(row.getLong("room_id")),
        row.getLong("read_seq"),
        SqlValues.instant(row, "not_before"),
        new UserId(row.getLong("user_id")),
        Set.copyOf(List.of((Long[]) row.getArray("blocked_ids").getArray())));
  }

  /** Releases the leases that the caller still holds and records the results. */
  public void release(Collection<LeaseResult> notifications, Instant now) {
    if (notifications.isEmpty()) {
      return;
    }
    database
        .query(RELEASE_NOTIFICATIONS)
        .set("now", now)
        .setLongs("room_ids", notifications, s -> s.lease().roomId().value())
        .setLongs("user_ids", notifications, s -> s.lease().userId().value())
        .setTexts("device_ids", notifications, s -> s.lease().deviceId().value())
        .setTimes("until", notifications, s -> s.lease().until())
        .setLongs("told_seqs", notifications, LeaseResult::notifiedSeq)
        .setTimes("due_at", notifications, LeaseResult::dueAt)
        .setLongs("attempts", notifications, s -> (long) s.attempts())
        .update();
  }

  /**
   * A name that a message may use to mention a member of its room.
   *
   * @param author the author; not every member may mention {@linkplain Mentions#ALL all} in a large
   *     room
   * @param name in lowercase
   */
  public record MentionName(RoomId roomId, UserId author, String name) {}

  /**
   * A thread.
   *
   * @param seq the sequence number of its first message
   */
  public record ThreadKey(RoomId roomId, long seq) {}

  /**
   * The changes of a room's messages after one {@code rev}, up to and including another.
   *
   * @param processedSeq the last message whose recipients have been determined
   */
  public record Edits(RoomId roomId, long processedSeq, long afterRev, long toRev) {}

  /**
   * A position among the members of a room who have not read the message {@code seq}.
   *
   * @param afterUser the last user ID of the previous page, or 0
   */
  public record MemberCursor(RoomId roomId, long seq, long afterUser) {}

  /** A member's device. */
  public record Candidate(
      RoomId roomId, UserId userId, DeviceId deviceId, PushKind kind, Member member) {}

  /**
   * The member's state that determines whether a message causes a notification.
   *
   * @param name the lowercase username, as used in mentions
   * @param readSeq the user's read position; messages marked unread later cause no notification
   * @param level never {@link NotificationLevel#MENTIONS} in a direct room, where every message
   *     addresses the user
   * @param keywordSeqs the unread messages that match a keyword of the user
   */
  public record Member(
      String name,
      NotificationLevel level,
      long readSeq,
      Instant joinedAt,
      Set<Long> keywordSeqs) {}

  /**
   * A pending notification.
   *
   * @param newestSeq the newest message to notify of
   * @param since when the oldest such message was accepted
   */
  public record PendingNotification(
      RoomId roomId, UserId userId, DeviceId deviceId, long newestSeq, Instant since) {}

  /**
   * A leased notification.
   *
   * @param until when the lease expires; together with the other fields it identifies the lease
   */
  public record Lease(
      RoomId roomId, UserId userId, DeviceId deviceId, PushKind kind, Instant until) {}

  /**
   * The data needed to send a notification.
   *
   * @param roomName null for a direct room or an unnamed group
   * @param attempts the number of failed attempts at the push service
   * @param mentionSeq a message in which an edit added a mention of the user; null for none
   * @param mentionedBy the user who made that edit
   */
  public record NotificationDetails(
      Lease lease,
      Subscription subscription,
      boolean direct,
      @Nullable String roomName,
      Member member,
      @Nullable QuietHours quiet,
      long newestSeq,
      Instant since,
      int attempts,
      @Nullable Long mentionSeq,
      @Nullable UserId mentionedBy) {}

  /**
   * The result of processing a notification.
   *
   * @param notifiedSeq the last message that needs no further notification: 0 if nothing was sent,
   *     {@link #ALL} for all messages
   * @param dueAt when to process it again
   * @param attempts the number of failed attempts at the push service; {@link #UNCHANGED} if no
   *     attempt was made
   */
  public record LeaseResult(Lease lease, long notifiedSeq, Instant dueAt, int attempts) {

    public static final long ALL = -1;
    public static final int UNCHANGED = -1;
  }

  public Backlog backlog() {
    return database.query(GET_BACKLOG).single(Backlog::read);
  }
}
