package io.kodama.core.delivery;

import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A committed change to a room or its members. */
public sealed interface RoomChange {

  RoomId roomId();

  /** Users became members. A large number of users is split into several changes. */
  record MembersAdded(Room room, List<UserId> users) implements RoomChange {
    @Override
    public RoomId roomId() {
      return room.roomId();
    }
  }

  record MembersRemoved(RoomId roomId, List<UserId> users) implements RoomChange {}

  record RoleChanged(RoomId roomId, UserId userId, Role role) implements RoomChange {}

  /**
   * The room's attributes, such as its name, changed.
   *
   * @param data the application's JSON object if it changed, otherwise null
   */
  record Updated(Room room, @Nullable String data) implements RoomChange {
    public Updated(Room room) {
      this(room, null);
    }

    @Override
    public RoomId roomId() {
      return room.roomId();
    }
  }

  record Deleted(RoomId roomId) implements RoomChange {}
}
