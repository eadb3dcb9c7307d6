package io.kodama.core.store.changes;

import io.kodama.model.RoomId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The changes after a cursor of the {@link RoomChangeFeed}.
 *
 * @param rooms the latest state of each new or changed room
 * @param complete whether {@code rooms} has all requested rooms, so that any other is deleted
 * @param cursor the argument of the next read, once these changes are processed
 */
public record ChangedRooms(
    Map<RoomId, RoomState> rooms, Set<RoomId> deleted, boolean complete, long cursor) {

  /**
   * Returns the deleted rooms, including those known to the caller that a complete result lacks.
   */
  public Collection<RoomId> deleted(Supplier<? extends Collection<RoomId>> known) {
    return complete
        ? known.get().stream().filter(room -> !rooms.containsKey(room)).toList()
        : deleted;
  }
}
