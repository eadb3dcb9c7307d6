package io.kodama.store.postgres;

import io.kodama.message.DeviceId;
import io.kodama.message.Message;
import io.kodama.message.RoomId;
import io.kodama.message.UserId;
import io.kodama.store.DeviceStore.Payload;
import io.kodama.store.DeviceStore.Subscription;
import io.kodama.store.NoticeStore;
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

/** Notices on PostgreSQL, whose table is also their timer. */
public final class PostgresNoticeStore implements NoticeStore {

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

  /** One order for all who write many: they cannot deadlock. */
  private static final Comparator<Notice> IN_ORDER =
      Comparator.comparing(Notice::roomId)
          .thenComparing(Notice::userId)
          .thenComparing(notice -> notice.deviceId().value());

  private final PostgresDatabase database;

  public PostgresNoticeStore(PostgresDatabase database) {
    this.database = database;
  }

  @Override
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
                        PostgresDeviceStore.kind(row.getString(4)),
                        member(row, 5)));
          }
        });
  }

  private static Member member(ResultSet row, int column) throws SQLException {
    return new Member(
        row.getString(column),
        PostgresDeviceStore.level(row.getString(column + 1)),
        row.getLong(column + 2),
        Rows.instant(row, column + 3));
  }

  @Override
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

  @Override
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

  @Override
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

  @Override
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

  @Override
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

  @Override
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
                        PostgresDeviceStore.kind(row.getString(4)),
                        until));
          }
        });
  }

  @Override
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
            return statement.all(PostgresNoticeStore::noticeCase);
          }
        });
  }

  private static Case noticeCase(ResultSet row) throws SQLException {
    Subscription subscription =
        new Subscription(
            PostgresDeviceStore.kind(row.getString(5)),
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
            Rows.instant(row, 4)),
        subscription,
        row.getBoolean(10),
        row.getString(11),
        member(row, 12),
        PostgresDeviceStore.quietHours(row, 16, 24),
        row.getLong(19),
        Rows.instant(row, 20),
        row.getInt(21),
        Rows.longOrNull(row, 23));
  }

  @Override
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

  @Override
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
}
