package io.kodama.core.gateway;

import io.kodama.core.store.RoomStore;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * The rooms that are only there to be read. Each change of a room says whether it is one; as the
 * word of a change can be lost, the store is asked every few seconds too. Any thread.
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

  /** A room is as it is here from now on. */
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
      // What was heard meanwhile may be newer than the answer; the next one has it.
      if (heard == before) {
        rooms = found;
      }
    }
  }

  private synchronized long heard() {
    return heard;
  }
}
