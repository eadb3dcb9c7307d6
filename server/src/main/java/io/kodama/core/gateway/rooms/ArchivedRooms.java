package io.kodama.core.gateway.rooms;

import io.kodama.core.store.changes.ChangedRooms;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.platform.jobs.Job;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the archived rooms. A hint takes effect at once. Because hints can be lost or reordered,
 * it applies only until the change feed has caught up with it. Thread-safe.
 */
public final class ArchivedRooms {

  public static final Job JOB = Job.of("archived-rooms", Duration.ofSeconds(5)).formerly("archive");

  private record Hint(boolean archived, long cursor) {}

  private final RoomChangeFeed roomChanges;
  private final Set<RoomId> stored = ConcurrentHashMap.newKeySet();
  private final Map<RoomId, Hint> hints = new ConcurrentHashMap<>();
  private long cursor = RoomChangeFeed.START;

  public ArchivedRooms(RoomChangeFeed roomChanges) {
    this.roomChanges = roomChanges;
  }

  public boolean contains(RoomId room) {
    Hint hint = hints.get(room);
    return hint == null ? stored.contains(room) : hint.archived();
  }

  /** Applies a hint. */
  void update(Room room) {
    hints.put(room.roomId(), new Hint(room.archived(), roomChanges.now()));
    roomChanges
        .changes(RoomChangeFeed.ACCESS)
        .signal(); // a late hint has no commit to wake the job
  }

  /** Returns whether another run is needed. Must not be called concurrently. */
  public boolean reconcile() {
    ChangedRooms changed = roomChanges.read(RoomChangeFeed.ACCESS, cursor, Set::of);
    changed.deleted(() -> stored).forEach(stored::remove);
    changed
        .rooms()
        .forEach(
            (room, state) -> {
              if (state.archived()) {
                stored.add(room);
              } else {
                stored.remove(room);
              }
            });
    cursor = changed.cursor();
    hints.values().removeIf(hint -> hint.cursor() < cursor);
    return !hints.isEmpty();
  }
}
