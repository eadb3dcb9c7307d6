package io.kodama.core.room;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.AdvancedMarker;
import io.kodama.core.store.RoomStore.HeadVersion;
import io.kodama.core.store.RoomStore.OpenedRoom;
import io.kodama.core.store.RoomStore.ReadBatch;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.core.store.RoomStore.RoomUser;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlParameters;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The positions of members in their rooms: the room's head and the member's read marker. */
record RoomPositionStore(ChatDatabase database) {

  private static final Sql LIST_USER_POSITIONS = Sql.of("list_user_positions");
  private static final Sql FIND_POSITIONS_IN_ROOMS = Sql.of("find_positions_in_rooms");
  private static final Sql ADVANCE_READ_MARKERS = Sql.of("advance_read_markers");
  private static final Sql FIND_OPENED_ROOMS = Sql.of("find_opened_rooms");
  private static final Sql ADVANCE_AND_FIND_STATES =
      Sql.combine(ADVANCE_READ_MARKERS, FIND_OPENED_ROOMS);
  private static final Sql FIND_HIGHEST_READ_MARKERS = Sql.of("find_highest_read_markers");
  private static final Sql FIND_CURRENT_READ_MARKERS = Sql.of("find_current_read_markers");
  private static final Sql MARK_UNREAD = Sql.of("mark_unread");

  private static final Comparator<ReadMarker> KEY_ORDER =
      Comparator.<ReadMarker>comparingLong(mark -> mark.roomId().value())
          .thenComparingLong(mark -> mark.userId().value());

  List<List<RoomPosition>> listPositions(List<UserId> users) {
    Map<UserId, List<RoomPosition>> positions =
        database
            .query(LIST_USER_POSITIONS)
            .setLongs("user_ids", users, UserId::value)
            .groupBy(row -> new UserId(row.getLong("user_id")), RoomPositionStore::readPosition);
    return users.stream().map(user -> positions.getOrDefault(user, List.of())).toList();
  }

  List<RoomPosition> listPositions(UserId user, Collection<RoomId> rooms) {
    return database
        .query(FIND_POSITIONS_IN_ROOMS)
        .set("user_id", user)
        .setLongs("room_ids", rooms, RoomId::value)
        .all(RoomPositionStore::readPosition);
  }

  private static RoomPosition readPosition(ResultSet row) throws SQLException {
    return new RoomPosition(
        new RoomId(row.getLong("room_id")),
        new RoomHead(row.getLong("last_seq"), row.getLong("last_rev")),
        row.getLong("read_seq"),
        row.getBoolean("archived"));
  }

  List<AdvancedMarker> advanceReadMarkers(Collection<ReadMarker> marks) {
    if (marks.isEmpty()) {
      return List.of();
    }
    return bind(database.query(ADVANCE_READ_MARKERS), marks).all(RoomPositionStore::readAdvanced);
  }

  ReadBatch advanceAndFindStates(Collection<ReadMarker> marks, Collection<RoomUser> members) {
    if (members.isEmpty()) {
      return new ReadBatch(advanceReadMarkers(marks), Map.of());
    }
    if (marks.isEmpty()) {
      Map<RoomUser, OpenedRoom> opened = new HashMap<>();
      bindMembers(database.query(FIND_OPENED_ROOMS), members)
          .all(RoomPositionStore::readState)
          .forEach(state -> opened.put(state.getKey(), state.getValue()));
      return new ReadBatch(List.of(), opened);
    }
    return database.autocommit(
        ADVANCE_AND_FIND_STATES.name(),
        connection -> {
          List<AdvancedMarker> advanced = new ArrayList<>();
          Map<RoomUser, OpenedRoom> states = new HashMap<>();
          bindMembers(bind(ADVANCE_AND_FIND_STATES.on(connection), marks), members)
              .results(
                  results -> {
                    advanced.addAll(results.next(RoomPositionStore::readAdvanced));
                    results
                        .next(RoomPositionStore::readState)
                        .forEach(state -> states.put(state.getKey(), state.getValue()));
                  });
          return new ReadBatch(advanced, states);
        });
  }

  private static <Q extends SqlParameters<Q>> Q bindMembers(Q query, Collection<RoomUser> members) {
    return query
        .setLongs("opened_rooms", members, member -> member.roomId().value())
        .setLongs("members", members, member -> member.userId().value())
        .set("max_markers", OpenedRoom.MAX_READ_MARKERS);
  }

  /** Binds each member's furthest marker, in primary key order so that batches cannot deadlock. */
  private static <Q extends SqlParameters<Q>> Q bind(Q query, Collection<ReadMarker> marks) {
    Map<ReadMarker, Long> furthest = new TreeMap<>(KEY_ORDER);
    marks.forEach(mark -> furthest.merge(mark, mark.seq(), Math::max));
    return query
        .setLongs("room_ids", furthest.keySet(), mark -> mark.roomId().value())
        .setLongs("user_ids", furthest.keySet(), mark -> mark.userId().value())
        .setLongs("seqs", furthest.values(), seq -> seq);
  }

  private static AdvancedMarker readAdvanced(ResultSet row) throws SQLException {
    return new AdvancedMarker(
        new RoomId(row.getLong(1)), new UserId(row.getLong(2)), row.getLong(3), row.getBoolean(4));
  }

  private static Map.Entry<RoomUser, OpenedRoom> readState(ResultSet row) throws SQLException {
    RoomId room = new RoomId(row.getLong("room_id"));
    HeadVersion versions =
        new HeadVersion(
            new RoomHead(row.getLong("last_seq"), row.getLong("last_rev")),
            row.getLong("expired_seq"),
            row.getLong("state_rev"));
    Long[] pairs = (Long[]) row.getArray("read_markers").getArray();
    List<ReadMarker> markers = new ArrayList<>(pairs.length / 2);
    for (int i = 0; i < pairs.length; i += 2) {
      markers.add(new ReadMarker(room, new UserId(pairs[i]), pairs[i + 1]));
    }
    return Map.entry(
        new RoomUser(room, new UserId(row.getLong("user_id"))),
        new OpenedRoom(versions, row.getInt("members_count"), markers));
  }

  Map<RoomId, List<ReadMarker>> findHighestReadMarkers(Collection<RoomId> rooms) {
    return database
        .query(FIND_HIGHEST_READ_MARKERS)
        .setLongs("room_ids", rooms, RoomId::value)
        .groupBy(
            row -> new RoomId(row.getLong(1)),
            row ->
                new ReadMarker(
                    new RoomId(row.getLong(1)), new UserId(row.getLong(2)), row.getLong(3)));
  }

  List<ReadMarker> findCurrentReadMarkers(RoomId room, Collection<UserId> users) {
    return database
        .query(FIND_CURRENT_READ_MARKERS)
        .set("room_id", room)
        .setLongs("user_ids", users, UserId::value)
        .all(row -> new ReadMarker(room, new UserId(row.getLong(1)), row.getLong(2)));
  }

  boolean markUnread(ReadMarker mark) {
    return database
        .query(MARK_UNREAD)
        .set("room_id", mark.roomId())
        .set("user_id", mark.userId())
        .set("seq", Math.max(1, mark.seq()))
        .updateAny();
  }
}
