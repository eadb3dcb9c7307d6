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
final class Archive implements AutoCloseable {

  private final RoomStore store;
  private final PeriodicTask looking;
  private volatile Set<RoomId> rooms = Set.of();
  private long heard;

  Archive(RoomStore store, Duration period) {
    this.store = store;
    this.looking = new PeriodicTask("archive", period, this::look);
  }

  void start() {
    looking.start();
  }

  @Override
  public void close() {
    looking.close();
  }

  boolean holds(RoomId room) {
    return rooms.contains(room);
  }

  /** Applies a room's current state. */
  synchronized void hear(Room room) {
    heard++;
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

  private void look() {
    long before = heard();
    Set<RoomId> found = store.archived();
    synchronized (this) {
      // An update during the query may be newer than its result. The next poll includes it.
      if (heard == before) {
        rooms = found;
      }
    }
  }

  private synchronized long heard() {
    return heard;
  }
}
