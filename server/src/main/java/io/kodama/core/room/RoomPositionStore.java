package io.kodama.core.room;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.AdvancedMarker;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.store.RoomStore.RoomPosition;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The positions of members in their rooms: the room's head and the member's read marker. */
record RoomPositionStore(ChatDatabase database) {

  private static final Sql LIST_USER_POSITIONS = Sql.of("list_user_positions");
  private static final Sql FIND_POSITIONS_IN_ROOMS = Sql.of("find_positions_in_rooms");
  private static final Sql ADVANCE_READ_MARKERS = Sql.of("advance_read_markers");
  private static final Sql MARK_UNREAD = Sql.of("mark_unread");

  List<List<RoomPosition>> listPositions(List<UserId> users) {
    Map<UserId, List<RoomPosition>> positions =
        database
            .query(LIST_USER_POSITIONS)
            .setLongs("user_ids", users, UserId::value)
            .groupBy(row -> new UserId(row.getLong(6)), RoomPositionStore::readPosition);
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
        new RoomId(row.getLong(1)),
        new RoomHead(row.getLong(2), row.getLong(3)),
        row.getLong(4),
        row.getBoolean(5));
  }

  List<AdvancedMarker> advanceReadMarkers(Collection<ReadMarker> marks) {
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
    return database
        .query(ADVANCE_READ_MARKERS)
        .setLongs("room_ids", furthest.values(), m -> m.roomId().value())
        .setLongs("user_ids", furthest.values(), m -> m.userId().value())
        .setLongs("seqs", furthest.values(), ReadMarker::seq)
        .all(
            row ->
                new AdvancedMarker(
                    new RoomId(row.getLong(1)),
                    new UserId(row.getLong(2)),
                    row.getLong(3),
                    row.getBoolean(4)));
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
