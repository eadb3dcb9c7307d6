package io.kodama.feature.notifications.store;

import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.Remote;
import io.kodama.core.store.postgres.Rows;
import io.kodama.feature.notifications.store.DeviceStore.Payload;
import io.kodama.feature.notifications.store.DeviceStore.QuietHours;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.DeviceId;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.Notify;
import io.kodama.model.PushKind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Pending push notifications and their due times. They are derived only from committed messages, so
 * producers need not request a notification and none can be missed.
 *
 * <p>Several servers may call concurrently. Work is leased: if a server crashes, another server
 * takes over and may repeat the work.
 */
public final class NoticeStore {

  private static final Sql CANDIDATES = Sql.of("notices", "push_candidates");
  private static final Sql NEWEST = Sql.of("notices", "newest_messages");
  private static final int NUMBER = Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS + 1;
  private static final Sql FOLLOWERS = Sql.of("notices", "followers_of_threads");
  private static final Sql KNOWN = Sql.of("notices", "known_names");
  private static final Sql PUT_NOTICES = Sql.of("notices", "put_notices");
  private static final Sql PUT_NAMINGS = Sql.of("notices", "put_namings");
  private static final Sql DELETE_TOLD = Sql.of("notices", "delete_told_notices");
  private static final Sql TAKE_DUE = Sql.of("notices", "take_due_notices");
  private static final Sql CASES = Sql.of("notices", "find_notices");
  private static final Sql UNREAD = Sql.of("notices", "unread_of_users");
  private static final Sql SETTLE = Sql.of("notices", "settle_notices");

  /** All batch writers use this order, which prevents deadlocks. */
  private static final Comparator<Notice> IN_ORDER =
      Comparator.comparing(Notice::roomId)
          .thenComparing(Notice::userId)
          .thenComparing(notice -> notice.deviceId().value());

  private final PostgresDatabase database;

  public NoticeStore(PostgresDatabase database) {
    this.database = database;
  }

  /**
   * Lists the devices of members who have notifications enabled for these rooms, using keyset
   * pagination.
   *
   * @param after the last entry of the previous page; null for the first page
   */
  public List<Candidate> candidates(
      Collection<RoomId> rooms, @Nullable Candidate after, Instant now, int limit) {
    return database.autocommit(
        "read who may be notified",
        connection -> {
          try (Query statement = CANDIDATES.on(connection)) {
            long room = after == null ? 0 : after.roomId().value();
            long user = after == null ? 0 : after.userId().value();
            statement.set("now", now);
            statement.setLongs("room_ids", rooms, RoomId::value);
            statement.set("after_room", room);
            statement.set("after_user", user);
            statement.set("after_device", after == null ? "" : after.deviceId().value());
            statement.set("limit", limit);
            return statement.all(
                row ->
                    new Candidate(
                        new RoomId(row.getLong(1)),
                        new UserId(row.getLong(2)),
                        new DeviceId(row.getString(3)),
                        DeviceStore.kind(row.getString(4)),
                        member(row, 5)));
          }
        });
  }

  private static Member member(ResultSet row, int column) throws SQLException {
    return new Member(
        row.getString(column),
        DeviceStore.level(row.getString(column + 1)),
        row.getLong(column + 2),
        SqlValues.instant(row, column + 3));
  }

  /**
   * Returns the newest messages of each range, newest first, excluding deleted and silent messages.
   * Omits empty ranges.
   */
  public Map<Range, List<Message>> newest(List<Range> ranges, int limitEach) {
    Remote remote = database.remote();
    if (remote != null) {
      return new RemoteNotices(database, remote.rows()).newest(ranges, limitEach);
    }
    return database.autocommit(
        "read the newest messages of " + ranges.size() + " ranges",
        connection -> {
          try (Query statement = NEWEST.on(connection)) {
            statement.setLongs("room_ids", ranges, r -> r.roomId().value());
            statement.setLongs("after_seqs", ranges, Range::afterSeq);
            statement.setLongs("to_seqs", ranges, Range::toSeq);
            statement.set("limit_each", limitEach);
            Map<Range, List<Message>> newest = new HashMap<>();
            statement.all(
                row ->
                    newest
                        .computeIfAbsent(ranges.get(row.getInt(NUMBER) - 1), _ -> new ArrayList<>())
                        .add(Rows.changedMessage(row)));
            return newest;
          }
        });
  }

  /** Returns the given names that resolve to a member of their room. */
  public Set<Name> known(Set<Name> names) {
    List<Name> asked = List.copyOf(names);
    return database.autocommit(
        "look up " + names.size() + " names",
        connection -> {
          try (Query statement = KNOWN.on(connection)) {
            statement.setLongs("room_ids", asked, name -> name.roomId().value());
            statement.setLongs("writer_ids", asked, name -> name.writer().value());
            statement.setTexts("names", asked, Name::name);
            return new HashSet<>(statement.all(row -> asked.get(row.getInt(1) - 1)));
          }
        });
  }

  /** Returns the followers of each thread and the last reply that each has read. */
  public Map<Discussion, Map<UserId, Long>> followers(Collection<Discussion> threads) {
    return database.autocommit(
        "read who follows " + threads.size() + " threads",
        connection -> {
          try (Query statement = FOLLOWERS.on(connection)) {
            statement.setLongs("room_ids", threads, thread -> thread.roomId().value());
            statement.setLongs("thread_seqs", threads, Discussion::seq);
            Map<Discussion, Map<UserId, Long>> followers = new HashMap<>();
            statement.all(
                row ->
                    followers
                        .computeIfAbsent(
                            new Discussion(new RoomId(row.getLong(1)), row.getLong(2)),
                            _ -> new HashMap<>())
                        .put(new UserId(row.getLong(3)), row.getLong(4)));
            return followers;
          }
        });
  }

  /**
   * Atomically creates pending notifications, or extends existing ones to newer messages. Repeating
   * a call has no effect until the {@link Follower} has advanced in the room.
   */
  public void put(List<Notice> notices) {
    if (notices.isEmpty()) {
      return;
    }
    List<Notice> ordered = new ArrayList<>(notices);
    ordered.sort(IN_ORDER);
    database.autocommit(
        "put " + notices.size() + " notices",
        connection -> {
          try (Query statement = PUT_NOTICES.on(connection)) {
            statement.setLongs("room_ids", ordered, n -> n.roomId().value());
            statement.setLongs("user_ids", ordered, n -> n.userId().value());
            statement.setTexts("device_ids", ordered, n -> n.deviceId().value());
            statement.setLongs("newest_seqs", ordered, Notice::newestSeq);
            statement.setTimes("since", ordered, Notice::since);
            return statement.update();
          }
        });
  }

  /**
   * Atomically creates pending notifications for members who are newly mentioned by edits of
   * already processed messages.
   */
  public void putNamings(Collection<Edits> edits, Instant now) {
    if (edits.isEmpty()) {
      return;
    }
    database.autocommit(
        "look whom edits name in " + edits.size() + " rooms",
        connection -> {
          try (Query statement = PUT_NAMINGS.on(connection)) {
            statement.set("now", now);
            statement.setLongs("room_ids", edits, e -> e.roomId().value());
            statement.setLongs("decided_seqs", edits, Edits::decidedSeq);
            statement.setLongs("after_revs", edits, Edits::afterRev);
            statement.setLongs("to_revs", edits, Edits::toRev);
            return statement.update();
          }
        });
  }

  /** Leases due notifications, longest waiting first. */
  public List<Due> takeDue(Instant now, Instant until, int limit) {
    return database.transact(
        "take due notices",
        connection -> {
          try (Query statement = DELETE_TOLD.on(connection)) {
            statement.set("now", now);
            statement.update();
          }
          try (Query statement = TAKE_DUE.on(connection)) {
            statement.set("now", now);
            statement.set("limit", limit);
            statement.set("until", until);
            return statement.all(
                row ->
                    new Due(
                        new RoomId(row.getLong(1)),
                        new UserId(row.getLong(2)),
                        new DeviceId(row.getString(3)),
                        DeviceStore.kind(row.getString(4)),
                        until));
          }
        });
  }

  /**
   * Loads the details of the notifications that the caller still holds. Omits obsolete ones, whose
   * device or member no longer exists or has disabled notifications.
   */
  public List<Case> cases(Collection<Due> taken, Instant now) {
    return database.autocommit(
        "read " + taken.size() + " notices",
        connection -> {
          try (Query statement = CASES.on(connection)) {
            statement.set("now", now);
            statement.setLongs("room_ids", taken, d -> d.roomId().value());
            statement.setLongs("user_ids", taken, d -> d.userId().value());
            statement.setTexts("device_ids", taken, d -> d.deviceId().value());
            statement.setTimes("until", taken, Due::until);
            return statement.all(NoticeStore::noticeCase);
          }
        });
  }

  private static Case noticeCase(ResultSet row) throws SQLException {
    Subscription subscription =
        new Subscription(
            DeviceStore.kind(row.getString(5)),
            row.getString(6),
            row.getString(7),
            row.getString(8),
            row.getString(9),
            Payload.valueOf(row.getString(22).toUpperCase(Locale.ROOT)));
    return new Case(
        new Due(
            new RoomId(row.getLong(1)),
            new UserId(row.getLong(2)),
            new DeviceId(row.getString(3)),
            subscription.kind(),
            SqlValues.instant(row, 4)),
        subscription,
        row.getBoolean(10),
        row.getString(11),
        member(row, 12),
        DeviceStore.quietHours(row, 16, 24),
        row.getLong(19),
        SqlValues.instant(row, 20),
        row.getInt(21),
        SqlValues.longOrNull(row, 23));
  }

  /**
   * Counts each user's unread messages from other users, by room, up to 100 per room. Covers the
   * most recently active rooms in which the user is notified of all messages.
   *
   * @param notBefore older messages are not counted
   */
  public Map<UserId, Map<RoomId, Integer>> unread(
      Collection<UserId> users, Instant now, Instant notBefore) {
    Remote remote = database.remote();
    if (remote != null) {
      return new RemoteNotices(database, remote.rows()).unread(users, now, notBefore);
    }
    return database.autocommit(
        "count what " + users.size() + " users have not read",
        connection -> {
          try (Query statement = UNREAD.on(connection)) {
            statement.setLongs("user_ids", users, UserId::value);
            statement.set("now", now);
            statement.set("not_before", notBefore);
            Map<UserId, Map<RoomId, Integer>> unread = new HashMap<>();
            statement.all(
                row ->
                    unread
                        .computeIfAbsent(new UserId(row.getLong(1)), _ -> new HashMap<>())
                        .put(new RoomId(row.getLong(2)), row.getInt(3)));
            return unread;
          }
        });
  }

  /** Releases the leases that the caller still holds and records the results. */
  public void settle(Collection<Settled> notices, Instant now) {
    if (notices.isEmpty()) {
      return;
    }
    database.autocommit(
        "settle " + notices.size() + " notices",
        connection -> {
          try (Query statement = SETTLE.on(connection)) {
            statement.set("now", now);
            statement.setLongs("room_ids", notices, s -> s.due().roomId().value());
            statement.setLongs("user_ids", notices, s -> s.due().userId().value());
            statement.setTexts("device_ids", notices, s -> s.due().deviceId().value());
            statement.setTimes("until", notices, s -> s.due().until());
            statement.setLongs("told_seqs", notices, Settled::toldSeq);
            statement.setTimes("due_at", notices, Settled::dueAt);
            statement.setLongs("attempts", notices, s -> (long) s.attempts());
            return statement.update();
          }
        });
  }

  /**
   * A name that a message may use to mention a member of its room.
   *
   * @param writer the author; not every member may mention {@linkplain Mentions#ALL all} in a large
   *     room
   * @param name in lowercase
   */
  public record Name(RoomId roomId, UserId writer, String name) {}

  /**
   * A thread.
   *
   * @param seq the sequence number of its first message
   */
  public record Discussion(RoomId roomId, long seq) {}

  /**
   * The changes of a room's messages after one {@code rev}, up to and including another.
   *
   * @param decidedSeq the last message whose recipients have been determined
   */
  public record Edits(RoomId roomId, long decidedSeq, long afterRev, long toRev) {}

  /** The messages after one {@code seq}, up to and including another. */
  public record Range(RoomId roomId, long afterSeq, long toSeq) {}

  /** A member's device. */
  public record Candidate(
      RoomId roomId, UserId userId, DeviceId deviceId, PushKind kind, Member member) {}

  /**
   * The member's state that determines whether a message causes a notification.
   *
   * @param name the lowercase username, as used in mentions
   * @param readSeq the user's read position; messages marked unread later cause no notification
   * @param level never {@link Notify#MENTIONS} in a direct room, where every message addresses the
   *     user
   */
  public record Member(String name, Notify level, long readSeq, Instant joinedAt) {}

  /**
   * A pending notification.
   *
   * @param newestSeq the newest message to notify of
   * @param since when the oldest such message was accepted
   */
  public record Notice(
      RoomId roomId, UserId userId, DeviceId deviceId, long newestSeq, Instant since) {}

  /**
   * A leased notification.
   *
   * @param until when the lease expires; together with the other fields it identifies the lease
   */
  public record Due(
      RoomId roomId, UserId userId, DeviceId deviceId, PushKind kind, Instant until) {}

  /**
   * The data needed to send a notification.
   *
   * @param roomName null for a direct room or an unnamed group
   * @param attempts the number of failed attempts at the push service
   * @param namedSeq a message in which an edit added a mention of the user; null for none
   */
  public record Case(
      Due due,
      Subscription subscription,
      boolean direct,
      @Nullable String roomName,
      Member member,
      @Nullable QuietHours quiet,
      long newestSeq,
      Instant since,
      int attempts,
      @Nullable Long namedSeq) {}

  /**
   * The result of processing a notification.
   *
   * @param toldSeq the last message that needs no further notification: 0 if nothing was sent,
   *     {@link #ALL} for all messages
   * @param dueAt when to process it again
   * @param attempts the number of failed attempts at the push service; {@link #AS_BEFORE} if no
   *     attempt was made
   */
  public record Settled(Due due, long toldSeq, Instant dueAt, int attempts) {

    public static final long ALL = -1;
    public static final int AS_BEFORE = -1;
  }
}
