package io.kodama.feature.inbox;

import io.kodama.core.store.RoomHead;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import java.util.Map;

/** Checks a user's membership of many rooms with one statement. */
record InboxStore(Database database) {
  private static final Sql FIND_JOINED = Sql.of("find_joined_heads");

  record JoinedRoom(RoomHead head, long expiredSeq) {}

  Map<RoomId, JoinedRoom> findJoined(UserId user, Collection<RoomId> rooms) {
    return database
        .query(FIND_JOINED)
        .set("user_id", user)
        .setLongs("room_ids", rooms, RoomId::value)
        .toMap(
            row -> new RoomId(row.getLong(1)),
            row -> new JoinedRoom(new RoomHead(row.getLong(2), row.getLong(3)), row.getLong(4)));
  }
}
