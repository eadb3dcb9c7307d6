package io.kodama.core.gateway;

import io.kodama.core.store.RoomStore;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks the archived rooms. Every room change carries the archived flag. Because a change hint can
 * be lost, the store is also polled every few seconds. Thread-safe.
 */
final class ArchivedRooms {

  static final Job JOB = Job.of("archived-rooms", Duration.ofSeconds(5)).formerly("archive");

  private final RoomStore store;
  private volatile Set<RoomId> rooms = Set.of();
  private long updateCount;

  ArchivedRooms(RoomStore store) {
    this.store = store;
  }

  boolean contains(RoomId room) {
    return rooms.contains(room);
  }

  /** Applies a room's current state. */
  synchronized void update(Room room) {
    updateCount++;
    if (rooms.contains(room.roomId()) != room.archived()) {
      Set<RoomId> changed = new HashSet<>(rooms);
      if (room.archived()) {
        changed.add(room.roomId());
      } else {
        changed.remove(room.roomId());
      }
      rooms = Set.copyOf(changed);
    }
  }

  /** Returns whether another poll is needed. */
  boolean poll() {
    long before = updateCount();
    Set<RoomId> found = store.listArchived();
    synchronized (this) {
      // An update during the query may be newer than its result. The next poll includes it.
      if (updateCount == before) {
        rooms = found;
      }
      return updateCount != before;
    }
  }

  private synchronized long updateCount() {
    return updateCount;
  }
}
