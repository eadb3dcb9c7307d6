package io.kodama.core.room;

import io.kodama.core.room.MemberStateStore.MemberState;
import io.kodama.core.room.MemberStateStore.UnreadMention;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.Rows;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore;
import io.kodama.model.Message;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.NameSearchKey;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.Slice;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import io.kodama.platform.db.UnknownCursorException;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads one room of a user, or a page of them: in one statement if the last messages are cached and
 * no room is a group message.
 */
public final class RoomListReader {

  private static final Sql LIST_USER_ROOMS = Sql.of("list_user_rooms");
  private static final Sql FIND_USER_ROOM = Sql.of("find_user_room");
  private static final Sql LIST_PEERS = Sql.of("list_peers");

  /** The maximum number of unread mentions that are returned for one room. */
  private static final int MAX_MENTIONS = 100;

  private static final int MAX_PEERS = 20;

  /** A row of the room list, without its last message. */
  private record ActiveRoom(RoomSummary summary, Instant activity, RoomStore.RoomVersion version) {
    RoomId id() {
      return summary.room().roomId();
    }
  }

  private final ChatDatabase database;
  private final LastMessages lastMessages;

  public RoomListReader(ChatDatabase database) {
    this.database = database;
    this.lastMessages = new LastMessages(database);
  }

  private List<RoomSummary> complete(List<ActiveRoom> rooms, UserId user) {
    Map<RoomId, RoomStore.RoomVersion> versions = new LinkedHashMap<>();
    rooms.forEach(room -> versions.put(room.id(), room.version()));
    Map<RoomId, Message> messages = lastMessages.find(versions);
    Map<RoomId, List<UserProfile>> peers = findPeers(rooms, user);
    return rooms.stream()
        .map(
            room ->
                room.summary()
                    .with(messages.get(room.id()), peers.getOrDefault(room.id(), List.of())))
        .toList();
  }

  private Map<RoomId, List<UserProfile>> findPeers(List<ActiveRoom> rooms, UserId user) {
    List<ActiveRoom> groups =
        rooms.stream().filter(row -> row.summary().room().isGroupMessage()).toList();
    if (groups.isEmpty()) {
      return Map.of();
    }
    return database
        .query(LIST_PEERS)
        .setLongs("room_ids", groups, room -> room.id().value())
        .set("user_id", user)
        .set("limit", MAX_PEERS)
        .all(row -> Map.entry(new RoomId(row.getLong("room_id")), readPeer(row)))
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  private static UserProfile readPeer(ResultSet row) throws SQLException {
    return new UserProfile(
        UserStore.readUser(row, "peer_created_at"), ProfileStore.readProfile(row));
  }

  /** Reads a room from the primary. Returns empty unless the user is a member. */
  public Optional<RoomSummary> find(RoomId room, UserId user) {
    return database
        .query(FIND_USER_ROOM)
        .set("room_id", room)
        .set("user_id", user)
        .set("max_mentions", MAX_MENTIONS)
        .one(RoomListReader::readActiveRoom)
        .map(row -> complete(List.of(row), user).getFirst());
  }

  /**
   * Lists a user's rooms, most recently active first.
   *
   * @param text a part of the room's name, or of another member's name in a direct message; empty
   *     for all rooms
   * @throws UnknownCursorException if the cursor did not come from an earlier page
   */
  public Slice<RoomSummary> list(UserId user, String text, @Nullable String cursor, int limit) {
    return ReadBudget.fit(limit, size -> readPage(user, text, cursor, size));
  }

  private Slice<RoomSummary> readPage(
      UserId user, String text, @Nullable String cursor, int limit) {
    String searchKey = NameSearchKey.normalizeQuery(text);
    RoomListCursor from = cursor == null ? RoomListCursor.START : RoomListCursor.parse(cursor);
    List<ActiveRoom> rows =
        database
            .read(LIST_USER_ROOMS)
            .set("user_id", user)
            .set("part", searchKey.isEmpty() ? null : searchKey)
            .set("before_activity", from.activity())
            .set("before_room", from.roomId())
            .set("limit", limit + 1)
            .set("max_mentions", MAX_MENTIONS)
            .all(RoomListReader::readActiveRoom);
    boolean hasMore = rows.size() > limit;
    List<ActiveRoom> page = hasMore ? rows.subList(0, limit) : rows;
    ActiveRoom last = hasMore ? page.getLast() : null;
    return new Slice<>(
        complete(page, user),
        last == null
            ? null
            : new RoomListCursor(last.activity().toString(), last.id().value()).toString());
  }

  private static ActiveRoom readActiveRoom(ResultSet row) throws SQLException {
    Room room = Rows.room(row);
    long readSeq = row.getLong("read_seq");
    long skipped = row.getLong("skipped");

    boolean hasPeer = SqlValues.longOrNull(row, "user_id") != null;
    RoomSummary summary =
        new RoomSummary(
            room,
            LiveEventAccessStore.publishersOrDefault(row.getString("events_from"), room.type()),
            row.getObject("retention_days", Integer.class),
            Rows.role(row.getString("role")),
            readSeq,
            Math.max(0, room.lastSeq() - readSeq - skipped),
            null,
            hasPeer ? readPeer(row) : null,
            List.of(),
            row.getBoolean("equal_rights"),
            new MemberState(
                readMentions(row.getArray("unread_mentions")),
                row.getLong("unread_threads"),
                RoomNotificationSettings.read(row)));
    return new ActiveRoom(summary, SqlValues.instant(row, "activity"), Rows.version(row, room));
  }

  private static List<UnreadMention> readMentions(@Nullable Array mentions) throws SQLException {
    if (mentions == null) {
      return List.of();
    }
    return Arrays.stream((Long[][]) mentions.getArray())
        .map(row -> new UnreadMention(row[0], row[1] == null ? null : new UserId(row[1]), row[2]))
        .toList();
  }
}
