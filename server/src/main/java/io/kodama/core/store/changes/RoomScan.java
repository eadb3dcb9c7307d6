package io.kodama.core.store.changes;

import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the rooms table of the primary.
 *
 * @param written the rooms that were written since the previous scan, possibly with others
 * @param deleted the deleted rooms whose messages are not purged yet
 */
record RoomScan(Snapshot snapshot, Map<RoomId, RoomState> written, Set<RoomId> deleted) {

  private static final Sql SCAN_ROOMS = Sql.of("scan_rooms");

  /**
   * @param horizon the oldest transaction ID that the scan could not see
   */
  record Snapshot(long horizon, Instant primaryStart, long roomCount) {

    /** After a failover or a crash, transaction IDs can repeat and commits can be lost. */
    boolean follows(Snapshot earlier) {
      return primaryStart.equals(earlier.primaryStart) && horizon >= earlier.horizon;
    }
  }

  /**
   * @param previous null to return all rooms
   */
  static RoomScan run(Database database, @Nullable Snapshot previous) {
    Map<RoomId, RoomState> written = new HashMap<>();
    Set<RoomId> deleted = new HashSet<>();
    return database
        .query(SCAN_ROOMS)
        .setOrNull("horizon", previous == null ? null : previous.horizon())
        .single(
            rows -> {
              Snapshot snapshot =
                  new Snapshot(rows.getLong(1), SqlValues.instant(rows, 2), rows.getLong(3));
              do {
                RoomState state =
                    new RoomState(
                        rows.getLong(5), rows.getLong(6), rows.getLong(7), rows.getBoolean(8));
                if (rows.getObject(5) != null) {
                  written.put(new RoomId(rows.getLong(4)), state);
                } else if (rows.getObject(4) != null) {
                  deleted.add(new RoomId(rows.getLong(4)));
                }
              } while (rows.next());
              return new RoomScan(snapshot, written, deleted);
            });
  }
}
