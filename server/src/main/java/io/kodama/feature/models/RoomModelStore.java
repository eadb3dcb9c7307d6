package io.kodama.feature.models;

import io.kodama.core.audit.AuditLogWriter;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.time.InstantSource;

/** Stores whether a room's content may be sent to a model. Blocks. */
record RoomModelStore(Database database, InstantSource clock) {
  private static final Sql FIND = Sql.of("find_room_model");
  private static final Sql SET = Sql.of("set_room_model");

  /** A managed room belongs to an application, which must opt in. */
  boolean isAllowed(Room room) {
    return database
        .query(FIND)
        .set("room_id", room.roomId())
        .one(row -> row.getBoolean(1))
        .orElse(!room.managed());
  }

  void setAllowed(RoomId room, boolean allowed) {
    database.transact(
        "set a room's use of the model",
        connection -> {
          boolean changed =
              SET.on(connection).set("room_id", room).set("allowed", allowed).updateAny();
          if (changed) {
            new AuditLogWriter(connection, clock.instant())
                .add(ModelAction.ROOM_MODEL_CHANGED.on(room).in(room).with("allowed", allowed));
          }
          return changed;
        });
  }
}
