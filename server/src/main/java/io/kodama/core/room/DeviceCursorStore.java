package io.kodama.core.room;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.Map;

/** The delivery position that each device has acknowledged in each room. */
public record DeviceCursorStore(ChatDatabase database) {

  public static final Sql DELETE_UNUSED = Sql.of("delete_unused");

  private static final Sql LIST_DEVICE_CURSORS = Sql.of("list_device_cursors");
  private static final Sql ADVANCE = Sql.of("advance_cursors");

  /**
   * Returns the device's cursor for every room of the user. The acknowledged position is 0 if there
   * is none.
   */
  public List<Cursor> list(UserId user, DeviceId device) {
    return database
        .read(LIST_DEVICE_CURSORS)
        .set("device_id", device.value())
        .set("user_id", user)
        .all(row -> new Cursor(new RoomId(row.getLong(1)), row.getLong(3), row.getLong(2)));
  }

  /**
   * Advances cursors. A cursor never moves backward or past the newest message. Ignores rooms of
   * which the user is not a member.
   */
  public void advance(UserId user, DeviceId device, Map<RoomId, Long> seqs) {
    if (seqs.isEmpty()) {
      return;
    }
    database
        .query(ADVANCE)
        .set("user_id", user)
        .set("device_id", device.value())
        .setLongs("room_ids", seqs.entrySet(), e -> e.getKey().value())
        .setLongs("seqs", seqs.entrySet(), Map.Entry::getValue)
        .update();
  }

  /**
   * A device's position in a room.
   *
   * @param acknowledged the {@code seq} up to which the device has received all messages
   * @param newest the {@code seq} of the room's newest message
   */
  public record Cursor(RoomId roomId, long acknowledged, long newest) {}
}
