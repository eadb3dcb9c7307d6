package io.kodama.core.room;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.store.Actor;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.RemoteTier;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.EventPublishers;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Rooms and members in PostgreSQL. A membership change holds the room's row lock, as a message
 * batch does.
 */
public final class PostgresRoomStore implements RoomStore {

  private static final Sql FIND_ROOM = Sql.of(PostgresRoomStore.class, "find_room");
  private static final Sql FIND_MEMBERSHIP = Sql.of(PostgresRoomStore.class, "find_membership");
  private static final Sql LIST_USER_ROOMS = Sql.of(PostgresRoomStore.class, "list_user_rooms");
  private static final Sql LIST_USER_POSITIONS =
      Sql.of(PostgresRoomStore.class, "list_user_positions");
  private static final Sql FIND_POSITIONS_IN_ROOMS =
      Sql.of(PostgresRoomStore.class, "find_positions_in_rooms");
  private static final Sql LIST_CHANNELS = Sql.of(PostgresRoomStore.class, "list_channels");
  private static final Sql SEARCH_CHANNELS = Sql.of(PostgresRoomStore.class, "search_channels");
  private static final Sql LIST_MEMBERS = Sql.of(PostgresRoomStore.class, "list_members");
  private static final Sql FILTER_MEMBERS = Sql.of(PostgresRoomStore.class, "filter_members");
  private static final int MAX_DEPARTURES = 10_000;
  private static final Sql LIST_DEPARTURES = Sql.of(PostgresRoomStore.class, "list_departures");
  private static final Sql RENAME = Sql.of(PostgresRoomStore.class, "rename_room");
  private static final Sql DELETE = Sql.of(PostgresRoomStore.class, "delete_room");
  private static final Sql DELETE_MEMBERS = Sql.of(PostgresRoomStore.class, "delete_members");
  private static final Sql DELETE_CURSORS = Sql.of(PostgresRoomStore.class, "delete_cursors");
  private static final Sql FIND_PUBLISHERS = Sql.of(PostgresRoomStore.class, "find_publishers");
  private static final Sql FIND_LIVE_EVENT_ACCESS =
      Sql.of(PostgresRoomStore.class, "find_live_event_access");
  private static final Sql UPDATE_PUBLISHERS = Sql.of(PostgresRoomStore.class, "update_publishers");
  private static final Sql LIST_ARCHIVED_ROOMS =
      Sql.of(PostgresRoomStore.class, "list_archived_rooms");
  private static final Sql ADVANCE_READ_MARKERS =
      Sql.of(PostgresRoomStore.class, "advance_read_markers");
  private static final Sql MARK_UNREAD = Sql.of(PostgresRoomStore.class, "mark_unread");
  private static final Sql GET_TOTALS = Sql.of(PostgresRoomStore.class, "get_totals");

  /**
   * The column of the direct peer in {@link #LIST_USER_ROOMS}, after the room, the membership and
   * the newest message.
   */
  private static final int PEER_COLUMN = 10 + Rows.MESSAGE_COLUMNS + Rows.DETAIL_COLUMNS + 1;

  private final ChatDatabase database;

  public PostgresRoomStore(ChatDatabase database) {
    this.database = database;
  }

  @Override
  public CreateResult create(NewRoom room) {
    return createAll(List.of(room)).getFirst();
  }

  @Override
  public List<CreateResult> createAll(List<NewRoom> rooms) {
    return database.transact(
        "create " + rooms.size() + " rooms",
        connection -> new RoomCreationBatch(connection).run(rooms));
  }

  @Override
  public CreateResult getOrCreateDirect(RoomId idIfNew, UserId one, UserId other, Instant now) {
    // The room usually exists already, in which case nothing is written.
    return findDirect(one, other)
        .<CreateResult>map(CreateResult.Existing::new)
        .orElseGet(
            () -> create(new NewRoom(idIfNew, RoomType.DIRECT, null, one, List.of(other), now)));
  }

  @Override
  public Optional<Room> findDirect(UserId one, UserId other) {
    return database.autocommit(
        "find direct room",
        connection ->
            new RoomCreationBatch(connection)
                .findDirect(RoomCreationBatch.UserPair.of(one, other)));
  }

  @Override
  public Optional<Room> find(RoomId room) {
    return database.autocommit(
        "find room",
        connection -> {
          try (Query statement = FIND_ROOM.on(connection)) {
            statement.set("room_id", room.value());
            return statement.one(Rows::room);
          }
        });
  }

  @Override
  public Optional<Membership> findMembership(RoomId room, UserId user) {
    return database.autocommit(
        "find membership",
        connection -> {
          try (Query statement = FIND_MEMBERSHIP.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("user_id", user.value());
            return statement.one(
                row ->
                    new Membership(
                        Rows.room(row),
                        user,
                        Rows.role(row.getString(9)),
                        row.getLong(10),
                        readUnreadCount(row, 10, 11)));
          }
        });
  }

  /**
   * A row of the room list.
   *
   * @param shownSeq the newest message in the room's main timeline; 0 for none
   */
  private record ActiveRoom(RoomSummary summary, Instant activity, long shownSeq) {

    MessagePosition lastMessagePosition() {
      return new MessagePosition(summary.room().roomId(), shownSeq);
    }

    boolean lacksMessage() {
      return summary.lastMessage() == null && shownSeq > 0;
    }

    ActiveRoom withLastMessage(Map<MessagePosition, Message> messages) {
      return lacksMessage()
          ? new ActiveRoom(
              summary.withLastMessage(messages.get(lastMessagePosition())), activity, shownSeq)
          : this;
    }
  }

  /** Adds the newest messages that are in the external store. */
  private List<ActiveRoom> withRemote(List<ActiveRoom> rooms) {
    RemoteTier remote = database.remote();
    List<MessagePosition> positions =
        remote == null
            ? List.of()
            : rooms.stream()
                .filter(ActiveRoom::lacksMessage)
                .map(ActiveRoom::lastMessagePosition)
                .toList();
    if (remote == null || positions.isEmpty()) {
      return rooms;
    }
    Map<MessagePosition, Message> messages = remote.reader().readAt(positions);
    return rooms.stream().map(room -> room.withLastMessage(messages)).toList();
  }

  @Override
  public Slice<RoomSummary> listRooms(
      UserId user, String text, @Nullable String cursor, int limit) {
    String searchKey = NameSearchKey.normalizeQuery(text);
    RoomListCursor from = cursor == null ? RoomListCursor.START : RoomListCursor.parse(cursor);
    List<ActiveRoom> rows =
        database.read(
            "list rooms of user " + user,
            connection -> {
              try (Query statement = LIST_USER_ROOMS.on(connection)) {
                statement.set("user_id", user.value());
                statement.set("part", searchKey.isEmpty() ? null : searchKey);
                statement.set("before_activity", from.activity());
                statement.set("before_room", from.roomId());
                statement.set("limit", limit + 1);
                return statement.all(PostgresRoomStore::readActiveRoom);
              }
            });
    boolean hasMore = rows.size() > limit;
    List<ActiveRoom> page = withRemote(hasMore ? rows.subList(0, limit) : rows);
    ActiveRoom last = hasMore ? page.getLast() : null;
    return new Slice<>(
        page.stream().map(ActiveRoom::summary).toList(),
        last == null
            ? null
            : new RoomListCursor(last.activity().toString(), last.summary().room().roomId().value())
                .toString());
  }

  private static ActiveRoom readActiveRoom(ResultSet row) throws SQLException {
    row.getLong(12);
    boolean empty = row.wasNull();
    long peer = row.getLong(PEER_COLUMN);
    UserId directPeer = row.wasNull() ? null : new UserId(peer);
    return new ActiveRoom(
        new RoomSummary(
            Rows.room(row),
            Rows.role(row.getString(9)),
            row.getLong(10),
            readUnreadCount(row, 10, PEER_COLUMN + 1),
            empty ? null : Rows.messageWithDetails(row, 10),
            directPeer),
        SqlValues.instant(row, 11),
        row.getLong(PEER_COLUMN + 2));
  }

  /**
   * Returns the number of messages after the read marker, excluding those that do not count as
   * unread. The room's columns must come first.
   */
  private static long readUnreadCount(ResultSet row, int readSeq, int skipped) throws SQLException {
    return Math.max(0, row.getLong(5) - row.getLong(readSeq) - row.getLong(skipped));
  }

  @Override
  public List<List<RoomPosition>> listPositions(List<UserId> users) {
    return database.autocommit(
        "read positions of " + users.size() + " users",
        connection -> {
          try (Query statement = LIST_USER_POSITIONS.on(connection)) {
            statement.setLongs("user_ids", users, UserId::value);
            Map<UserId, List<RoomPosition>> positions = new HashMap<>();
            statement.all(
                row ->
                    positions
                        .computeIfAbsent(new UserId(row.getLong(6)), _ -> new ArrayList<>())
                        .add(readPosition(row)));
            return users.stream().map(user -> positions.getOrDefault(user, List.of())).toList();
          }
        });
  }

  @Override
  public List<RoomPosition> listPositions(UserId user, Collection<RoomId> rooms) {
    return database.autocommit(
        "read positions of user " + user,
        connection -> {
          try (Query statement = FIND_POSITIONS_IN_ROOMS.on(connection)) {
            statement.set("user_id", user.value());
            statement.setLongs("room_ids", rooms, RoomId::value);
            return statement.all(PostgresRoomStore::readPosition);
          }
        });
  }

  private static RoomPosition readPosition(ResultSet row) throws SQLException {
    return new RoomPosition(
        new RoomId(row.getLong(1)),
        new RoomHead(row.getLong(2), row.getLong(3)),
        row.getLong(4),
        row.getBoolean(5));
  }

  @Override
  public List<Room> searchChannels(String text, int limit) {
    String searchKey = NameSearchKey.normalizeQuery(text);
    return database.read(
        "list channels",
        connection -> {
          try (Query statement =
              (searchKey.isEmpty() ? LIST_CHANNELS : SEARCH_CHANNELS).on(connection)) {
            if (!searchKey.isEmpty()) {
              statement.set("part", searchKey);
            }
            statement.set("limit", limit);
            return statement.all(Rows::room);
          }
        });
  }

  @Override
  public Slice<Member> listMembers(RoomId room, @Nullable String cursor, int limit) {
    long after =
        cursor == null ? 0 : UserId.parse(cursor).orElseThrow(UnknownCursorException::new).value();
    List<Member> rows =
        database.read(
            "list members of room " + room,
            connection -> {
              try (Query statement = LIST_MEMBERS.on(connection)) {
                statement.set("room_id", room.value());
                statement.set("after_user", after);
                statement.set("limit", limit + 1);
                return statement.all(
                    row ->
                        new Member(
                            new UserId(row.getLong(1)),
                            row.getString(2),
                            row.getString(3),
                            Rows.role(row.getString(4)),
                            SqlValues.instant(row, 5),
                            row.getLong(6)));
              }
            });
    boolean hasMore = rows.size() > limit;
    List<Member> page = hasMore ? rows.subList(0, limit) : rows;
    return new Slice<>(List.copyOf(page), hasMore ? page.getLast().userId().toString() : null);
  }

  @Override
  public List<UserId> filterMembers(RoomId room, Collection<UserId> users) {
    return database.autocommit(
        "find members",
        connection -> {
          try (Query statement = FILTER_MEMBERS.on(connection)) {
            statement.set("room_id", room.value());
            statement.setLongs("user_ids", users, UserId::value);
            return statement.all(row -> new UserId(row.getLong(1)));
          }
        });
  }

  @Override
  public List<Departure> listDeparturesSince(Instant time) {
    return database.autocommit(
        "find departures",
        connection -> {
          try (Query statement = LIST_DEPARTURES.on(connection)) {
            statement.set("time", time);
            statement.set("limit", MAX_DEPARTURES);
            return statement.all(
                row ->
                    new Departure(
                        new RoomId(row.getLong(1)),
                        new UserId(row.getLong(2)),
                        SqlValues.instant(row, 3)));
          }
        });
  }

  @Override
  public void rename(RoomId room, String name, UserId by, Instant now) {
    database.transact(
        "rename room " + room,
        connection -> {
          try (Query statement = RENAME.on(connection)) {
            statement.set("name", name);
            statement.set("name_key", SqlValues.nameKey(name));
            statement.set("search_key", NameSearchKey.of(name));
            statement.set("room_id", room.value());
            if (statement.update() > 0) {
              new RoomEventLog(connection, room).recordRename(by, name, now);
            }
            return true;
          }
        });
  }

  @Override
  public List<UserId> delete(RoomId room, Actor by, Instant now) {
    return database.transact(
        "delete room " + room, connection -> deleteRoom(connection, room, by, now));
  }

  private static List<UserId> deleteRoom(Connection connection, RoomId room, Actor by, Instant now)
      throws SQLException {
    try (Query statement = DELETE.on(connection)) {
      statement.set("room_id", room.value());
      Optional<String> name =
          statement.one(row -> Objects.requireNonNullElse(row.getString(2), ""));
      if (name.isEmpty()) {
        return List.of();
      }
      new AuditLogWriter(connection, by, now).add(Action.ROOM_DELETED, room.toString(), name.get());
    }
    try (Query statement = DELETE_CURSORS.on(connection)) {
      statement.set("room_id", room.value());
      statement.update();
    }
    try (Query statement = DELETE_MEMBERS.on(connection)) {
      statement.set("room_id", room.value());
      List<UserId> members = new ArrayList<>();
      statement.all(
          row ->
              SqlValues.instantOrNull(row, 2) == null && members.add(new UserId(row.getLong(1))));
      return members;
    }
  }

  @Override
  public PutMemberResult putMember(RoomId room, UserId user, Role role, UserId by, Instant now) {
    return database.transact(
        "put member into room " + room,
        connection -> new MembershipChange(connection, room, user).put(role, by, now));
  }

  @Override
  public RemoveMemberResult removeMember(RoomId room, UserId user, UserId by, Instant now) {
    return database.transact(
        "remove member of room " + room,
        connection -> new MembershipChange(connection, room, user).remove(by, now));
  }

  @Override
  public List<RoomEvent> listEvents(RoomId room, long fromSeq, long toSeq, int limit) {
    return database.read(
        "list events of room " + room,
        connection -> new RoomEventLog(connection, room).list(fromSeq, toSeq, limit));
  }

  @Override
  public Set<RoomId> listArchived() {
    return database.autocommit(
        "list archived rooms",
        connection -> {
          try (Query statement = LIST_ARCHIVED_ROOMS.on(connection)) {
            return Set.copyOf(statement.all(row -> new RoomId(row.getLong(1))));
          }
        });
  }

  @Override
  public Map<RoomId, EventPublishers> findPublishers(Collection<RoomId> rooms) {
    return database.autocommit(
        "list who publishes events",
        connection -> {
          try (Query statement = FIND_PUBLISHERS.on(connection)) {
            statement.setLongs("room_ids", rooms, RoomId::value);
            return statement
                .all(
                    row -> Map.entry(new RoomId(row.getLong(1)), parsePublishers(row.getString(2))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
          }
        });
  }

  private static EventPublishers parsePublishers(String word) {
    return EventPublishers.valueOf(word.toUpperCase(Locale.ROOT));
  }

  @Override
  public List<Optional<LiveEventAccess>> findLiveEventAccess(List<RoomUser> roomUsers) {
    return database.autocommit(
        "read what " + roomUsers.size() + " people may do with live events",
        connection -> {
          try (Query statement = FIND_LIVE_EVENT_ACCESS.on(connection)) {
            statement.setLongs("room_ids", roomUsers, roomUser -> roomUser.roomId().value());
            statement.setLongs("user_ids", roomUsers, roomUser -> roomUser.userId().value());
            return statement.all(PostgresRoomStore::readLiveEventAccess);
          }
        });
  }

  private static Optional<LiveEventAccess> readLiveEventAccess(ResultSet row) throws SQLException {
    String kind = row.getString(1);
    if (kind == null) {
      return Optional.empty();
    }
    RoomType type = RoomType.valueOf(kind.toUpperCase(Locale.ROOT));
    String from = row.getString(3);
    String role = row.getString(4);
    return Optional.of(
        new LiveEventAccess(
            type,
            row.getBoolean(2),
            from == null ? EventPublishers.defaultFor(type) : parsePublishers(from),
            role == null ? null : Rows.role(role)));
  }

  @Override
  public boolean setPublishers(RoomId room, EventPublishers from) {
    return database.autocommit(
        "choose who publishes events in room " + room,
        connection -> {
          try (Query statement = UPDATE_PUBLISHERS.on(connection)) {
            statement.set("room_id", room.value());
            statement.set("events_from", from.name().toLowerCase(Locale.ROOT));
            return statement.update() > 0;
          }
        });
  }

  @Override
  public List<AdvancedMarker> advanceReadMarkers(Collection<ReadMarker> marks) {
    if (marks.isEmpty()) {
      return List.of();
    }
    // Keep the furthest marker per member, in primary key order, so that two batches cannot
    // deadlock.
    Map<String, ReadMarker> furthest = new TreeMap<>();
    for (ReadMarker mark : marks) {
      String key = "%020d/%020d".formatted(mark.roomId().value(), mark.userId().value());
      furthest.merge(key, mark, (a, b) -> a.seq() >= b.seq() ? a : b);
    }
    return database.autocommit(
        "advance reads",
        connection -> {
          try (Query statement = ADVANCE_READ_MARKERS.on(connection)) {
            statement.setLongs("room_ids", furthest.values(), m -> m.roomId().value());
            statement.setLongs("user_ids", furthest.values(), m -> m.userId().value());
            statement.setLongs("seqs", furthest.values(), ReadMarker::seq);
            return statement.all(
                row ->
                    new AdvancedMarker(
                        new RoomId(row.getLong(1)),
                        new UserId(row.getLong(2)),
                        row.getLong(3),
                        row.getBoolean(4)));
          }
        });
  }

  @Override
  public boolean markUnread(ReadMarker mark) {
    return database.autocommit(
        "mark messages unread",
        connection -> {
          try (Query statement = MARK_UNREAD.on(connection)) {
            statement.set("room_id", mark.roomId().value());
            statement.set("user_id", mark.userId().value());
            statement.set("seq", Math.max(1, mark.seq()));
            return statement.update() > 0;
          }
        });
  }

  @Override
  public Totals totals() {
    return database.read(
        "count",
        connection -> {
          try (Query statement = GET_TOTALS.on(connection)) {
            return statement.one(row -> new Totals(row.getLong(1), row.getLong(2))).orElseThrow();
          }
        });
  }
}
