package io.kodama.feature.mcp;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import java.util.Map;

/** Looks up the names of rooms. Thread-safe; blocks. */
record RoomNameStore(ChatDatabase database) {
  private static final Sql FIND = Sql.of("find_room_names");

  /**
   * A room without a name is named after up to five other members, or else after the viewer.
   *
   * @param rooms rooms that the viewer may read; this method does not check it
   */
  Map<RoomId, String> find(UserId viewer, Collection<RoomId> rooms) {
    return database
        .query(FIND)
        .set("viewer", viewer)
        .setLongs("room_ids", rooms, RoomId::value)
        .toMap(row -> new RoomId(row.getLong(1)), row -> row.getString(2));
  }
}
