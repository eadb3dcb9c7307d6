package io.kodama.core.gateway;

import io.kodama.core.store.RoomStore;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks the archived rooms. Every room change carries the archived flag. Because a change hint can
 * be lost, the store is also polled every few seconds. Thread-safe.
 */
final class ArchivedRooms implements AutoCloseable {

  private final RoomStore store;
  private final PeriodicTask pollTask;
  private volatile Set<RoomId> rooms = Set.of();
  private long updateCount;

  ArchivedRooms(RoomStore store, Duration period) {
    this.store = store;
    this.pollTask = new PeriodicTask("archive", period, this::poll);
  }

  void start() {
    pollTask.start();
  }

  @Override
  public void close() {
    pollTask.close();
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

  private void poll() {
    long before = updateCount();
    Set<RoomId> found = store.listArchived();
    synchronized (this) {
      // An update during the query may be newer than its result. The next poll includes it.
      if (updateCount == before) {
        rooms = found;
      }
    }
  }

  private synchronized long updateCount() {
    return updateCount;
  }
}
