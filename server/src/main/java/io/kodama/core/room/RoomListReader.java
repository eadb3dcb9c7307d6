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
import io.kodama.platform.db.Query;
import io.kodama.platform.db.ReadBudget;
import io.kodama.platform.db.ReadCache;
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
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads one room of a user, or a page of them: in one statement if their newest messages are cached
 * and no room is a group message.
 */
public final class RoomListReader {

  private static final Sql LIST_USER_ROOMS = Sql.of("list_user_rooms");
  private static final Sql FIND_USER_ROOM = Sql.of("find_user_room");
  private static final Sql COUNT_UNREAD = Sql.of("count_unread");
  private static final Sql LIST_PEERS = Sql.of("list_peers");

  /** The maximum number of unread mentions that are returned for one room. */
  private static final int MAX_MENTIONS = 100;

  private static final int MAX_PEERS = 20;

  /**
   * A row of the room list, without its last message.
   *
   * @param isCounted whether the summary has its unread count
   */
  private record ActiveRoom(
      RoomSummary summary,
      Instant activity,
      RoomStore.RoomVersion version,
      boolean isCounted,
      @Nullable Instant ownUnreadUntil) {
    RoomId id() {
      return summary.room().roomId();
    }
  }

  private final ChatDatabase database;
  private final LastMessages lastMessages;
  private final UnreadCounts unreadCounts = new UnreadCounts();

  public RoomListReader(ChatDatabase database) {
    this.database = database;
    this.lastMessages = new LastMessages(database);
  }

  private List<RoomSummary> complete(List<ActiveRoom> rooms, UserId user) {
    Map<RoomId, RoomStore.RoomVersion> versions = new LinkedHashMap<>();
    UnreadCounts.Batch unread = unreadCounts.of(user);
    for (ActiveRoom room : rooms) {
      versions.put(room.id(), room.version());
      if (!room.isCounted()) {
        unread.add(room.id(), room.version(), room.summary().readSeq(), room.ownUnreadUntil());
      }
    }
    Map<RoomId, Message> messages = lastMessages.find(versions, unread);
    Map<RoomId, Long> counts = unread.counts();
    assert counts.isEmpty() || ReadCache.shadowRead(() -> matchStore(counts, rooms, user))
        : "stale unread count in " + counts;
    Map<RoomId, List<UserProfile>> peers = findPeers(rooms, user);
    return rooms.stream()
        .map(
            room ->
                room.summary()
                    .with(
                        counts.getOrDefault(room.id(), room.summary().unread()),
                        messages.get(room.id()),
                        peers.getOrDefault(room.id(), List.of())))
        .toList();
  }

  /** The shadow read, which compares the counts of rooms that have not changed since. */
  private boolean matchStore(Map<RoomId, Long> counts, List<ActiveRoom> rooms, UserId user) {
    record Counted(RoomId roomId, long lastSeq, long lastRev, long expiredSeq, long readSeq) {}
    Map<Counted, Long> skipped =
        database
            .query(COUNT_UNREAD)
            .set("user_id", user)
            .setLongs("room_ids", counts.keySet(), RoomId::value)
            .toMap(Query.mapTo(Counted.class), row -> row.getLong("skipped"));
    for (ActiveRoom room : rooms) {
      RoomStore.RoomVersion at = room.version();
      long readSeq = room.summary().readSeq();
      Long stored =
          skipped.get(new Counted(room.id(), at.lastSeq(), at.lastRev(), at.expiredSeq(), readSeq));
      if (stored != null
          && !Objects.equals(counts.get(room.id()), at.lastSeq() - readSeq - stored)) {
        return false;
      }
    }
    return true;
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
            .set("max_cached", UnreadCounts.MAX_MESSAGES)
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
    boolean isCounted = !row.wasNull();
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
            Rows.applicationFields(row),
            new MemberState(
                readMentions(row.getArray("unread_mentions")),
                row.getLong("unread_threads"),
                RoomNotificationSettings.read(row)));
    return new ActiveRoom(
        summary,
        SqlValues.instant(row, "activity"),
        Rows.version(row, room),
        isCounted,
        isCounted ? null : SqlValues.instantOrNull(row, "own_unread_until"));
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
