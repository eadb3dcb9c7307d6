package io.kodama.core.room;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.store.RoomEvent;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.StoreEvent;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.model.EventPublishers;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rooms and members in PostgreSQL. A membership change holds the room's row lock, as a message
 * batch does.
 */
public final class PostgresRoomStore implements RoomStore {

  private static final Sql FIND_DATA = Sql.of("find_data");
  private static final Sql FIND_ROOM = Sql.of("find_room");
  private static final Sql FIND_MEMBERSHIP = Sql.of("find_membership");
  private static final Sql FIND_PREVIEW = Sql.of("find_preview");
  private static final Sql FIND_OUTSIDER = Sql.of("find_outsider");
  private static final Sql ADMIT_OUTSIDER = Sql.of("admit_outsider");
  private static final Sql COUNT_UNREAD = Sql.of("count_unread");
  private static final Sql LIST_CHANNELS = Sql.of("list_channels");
  private static final Sql SEARCH_CHANNELS = Sql.of("search_channels");
  private static final Sql FILTER_CURRENT_AND_FORMER_MEMBERS =
      Sql.of("filter_current_and_former_members");
  private static final Sql FILTER_MEMBERS = Sql.of("filter_members");
  private static final Sql HAS_EQUAL_RIGHTS = Sql.of("has_equal_rights");
  private static final Sql RENAME = Sql.of("rename_room");
  private static final Sql DELETE = Sql.of("delete_room");
  private static final Sql DELETE_MEMBERS = Sql.of("delete_members");
  private static final Sql DELETE_CURSORS = Sql.of("delete_cursors");
  private static final Sql GET_TOTALS = Sql.of("get_totals");

  private final ChatDatabase database;
  private final RoomPositionStore positions;
  private final MemberPages memberPages;
  private final LiveEventAccessStore liveEvents;

  public PostgresRoomStore(ChatDatabase database) {
    this.database = database;
    this.positions = new RoomPositionStore(database);
    this.memberPages = new MemberPages(database);
    this.liveEvents = new LiveEventAccessStore(database);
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
    return database.query(FIND_ROOM).set("room_id", room).one(Rows::room);
  }

  @Override
  public String findData(RoomId room) {
    return database.query(FIND_DATA).set("room_id", room).single(row -> row.getString(1));
  }

  @Override
  public Optional<Membership> findMembership(RoomId room, UserId user) {
    return database
        .query(FIND_MEMBERSHIP)
        .set("room_id", room)
        .set("user_id", user)
        .one(row -> readMembership(row, user));
  }

  @Override
  public Optional<Membership> findPreview(RoomId room, UserId user) {
    return database
        .query(FIND_PREVIEW)
        .set("room_id", room)
        .set("user_id", user)
        .one(row -> readMembership(row, user));
  }

  @Override
  public Optional<Membership> findOutsider(RoomId room, UserId bot) {
    return database
        .query(FIND_OUTSIDER)
        .set("room_id", room)
        .set("user_id", bot)
        .one(row -> readMembership(row, bot).asOutsider());
  }

  @Override
  public void admitOutsider(RoomId room, UserId bot, Instant now) {
    database
        .write(ADMIT_OUTSIDER)
        .set("room_id", room)
        .set("user_id", bot)
        .set("now", now)
        .update();
  }

  private static Membership readMembership(ResultSet row, UserId user) throws SQLException {
    Room room = Rows.room(row);

    return new Membership(
        room,
        user,
        Rows.role(row.getString("role")),
        row.getLong("read_seq"),
        Rows.version(row, room));
  }

  @Override
  public UnreadCount countUnread(Membership membership) {
    UnreadCount none = new UnreadCount(membership, 0);
    if (membership.readSeq() >= membership.room().lastSeq()) {
      return none;
    }
    return database
        .query(COUNT_UNREAD)
        .set("room_id", membership.room().roomId())
        .set("user_id", membership.userId())
        .one(
            row -> new UnreadCount(readMembership(row, membership.userId()), row.getLong("unread")))
        .orElse(none);
  }

  @Override
  public List<List<RoomPosition>> listPositions(List<UserId> users) {
    return positions.listPositions(users);
  }

  @Override
  public List<RoomPosition> listPositions(UserId user, Collection<RoomId> rooms) {
    return positions.listPositions(user, rooms);
  }

  @Override
  public List<Room> searchChannels(UserId viewer, String text, int limit) {
    String searchKey = NameSearchKey.normalizeQuery(text);
    PooledQuery query =
        searchKey.isEmpty()
            ? database.read(LIST_CHANNELS)
            : database.read(SEARCH_CHANNELS).set("part", searchKey);
    return query.set("viewer", viewer).set("limit", limit).all(Rows::room);
  }

  @Override
  public MemberPage listMemberPage(RoomId room, @Nullable String cursor, int limit) {
    long after =
        cursor == null ? 0 : UserId.parse(cursor).orElseThrow(UnknownCursorException::new).value();
    return memberPages.read(room, after, limit);
  }

  @Override
  public List<UserId> filterMembers(RoomId room, Collection<UserId> users) {
    return database
        .query(FILTER_MEMBERS)
        .set("room_id", room)
        .setLongs("user_ids", users, UserId::value)
        .all(row -> new UserId(row.getLong(1)));
  }

  @Override
  public List<UserId> filterCurrentAndFormerMembers(RoomId room, Collection<UserId> users) {
    return database
        .query(FILTER_CURRENT_AND_FORMER_MEMBERS)
        .set("room_id", room)
        .setLongs("user_ids", users, UserId::value)
        .all(row -> new UserId(row.getLong(1)));
  }

  @Override
  public boolean hasEqualRights(Room room) {
    return room.type() == RoomType.GROUP
        && !room.managed()
        && database.query(HAS_EQUAL_RIGHTS).set("room_id", room.roomId()).exists();
  }

  @Override
  public void rename(RoomId room, String name, UserId by, Instant now) {
    new RoomSettingsChange(database, room)
        .apply(
            connection -> {
              boolean updated =
                  RENAME
                      .on(connection)
                      .set("name", name)
                      .set("name_key", SqlValues.nameKey(name))
                      .set("search_key", NameSearchKey.of(name))
                      .set("room_id", room)
                      .updateAny();
              if (updated) {
                new RoomEventLog(connection, room).recordRename(by, name, now);
              }
              return updated;
            });
  }

  @Override
  public List<UserId> delete(RoomId room, Actor by, Instant now) {
    return database.transact(
        "delete room " + room, connection -> deleteRoom(connection, room, by, now));
  }

  private static List<UserId> deleteRoom(Connection connection, RoomId room, Actor by, Instant now)
      throws SQLException {
    record Deleted(String name, RoomType type) {}
    Optional<Deleted> deleted =
        DELETE
            .on(connection)
            .set("room_id", room)
            .one(row -> new Deleted(row.getString(1), RoomType.valueOf(row.getString(2))));
    if (deleted.isEmpty()) {
      return List.of();
    }
    new StoreEvent.RoomDeleted(room, deleted.get().type(), by.userId()).publish(connection);
    new AuditLogWriter(connection, by, now)
        .add(Action.ROOM_DELETED, room.toString(), deleted.get().name());
    DELETE_CURSORS.on(connection).set("room_id", room).update();
    List<UserId> members = new ArrayList<>();
    DELETE_MEMBERS
        .on(connection)
        .set("room_id", room)
        .all(
            row ->
                SqlValues.instantOrNull(row, 2) == null && members.add(new UserId(row.getLong(1))));
    return members;
  }

  @Override
  public PutMemberResult putMember(RoomId room, UserId user, Role role, UserId by, Instant now) {
    return database.transact(
        "add member to room " + room,
        connection -> new MembershipChange(connection, room, user).put(role, by, now));
  }

  @Override
  public Optional<PutMemberResult> joinChannel(RoomId room, UserId user, Instant now) {
    return database.transact(
        "join channel " + room,
        connection -> new MembershipChange(connection, room, user).joinChannel(now));
  }

  @Override
  public PutMemberResult changeRole(RoomId room, UserId user, Role role, Instant now) {
    return database.transact(
        "change a role in room " + room,
        connection -> new MembershipChange(connection, room, user).changeRole(role, now));
  }

  @Override
  public SetDirectResult setDirect(RoomId room, UserId user, boolean direct, Instant now) {
    return database.transact(
        "change a membership source in room " + room,
        connection -> new MembershipChange(connection, room, user).setDirect(direct, now));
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
  public Map<RoomId, EventPublishers> findPublishers(Collection<RoomId> rooms) {
    return liveEvents.findPublishers(rooms);
  }

  @Override
  public List<Optional<LiveEventAccess>> findLiveEventAccess(List<RoomUser> roomUsers) {
    return liveEvents.findLiveEventAccess(roomUsers);
  }

  @Override
  public boolean setPublishers(RoomId room, EventPublishers from) {
    return liveEvents.setPublishers(room, from);
  }

  @Override
  public List<AdvancedMarker> advanceReadMarkers(Collection<ReadMarker> marks) {
    return positions.advanceReadMarkers(marks);
  }

  @Override
  public ReadBatch advanceAndFindStates(
      Collection<ReadMarker> marks, Collection<RoomUser> members) {
    return positions.advanceAndFindStates(marks, members);
  }

  @Override
  public Map<RoomId, List<ReadMarker>> findHighestReadMarkers(Collection<RoomId> rooms) {
    return positions.findHighestReadMarkers(rooms);
  }

  @Override
  public List<ReadMarker> findCurrentReadMarkers(RoomId room, Collection<UserId> users) {
    return positions.findCurrentReadMarkers(room, users);
  }

  @Override
  public boolean markUnread(ReadMarker mark) {
    return positions.markUnread(mark);
  }

  @Override
  public Totals totals() {
    return database.read(GET_TOTALS).single(row -> new Totals(row.getLong(1), row.getLong(2)));
  }
}
