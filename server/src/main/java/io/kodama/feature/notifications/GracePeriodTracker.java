package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.MessageConsumer.Backlog;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records when this process first saw each unprocessed message. That moment starts the grace period
 * in which connected devices can confirm delivery. No other clock is used, so a message that was
 * queued for long before it was stored gets the same grace period. Not thread-safe.
 */
final class GracePeriodTracker {

  private record Sighting(long seq, long nanos) {}

  /**
   * A room with messages or changes to process.
   *
   * @param maturedSeq the sequence number up to which the grace period has elapsed; users without a
   *     connected device can be notified of all messages immediately
   */
  record PendingRoom(Backlog room, long maturedSeq) {

    RoomId roomId() {
      return room.roomId();
    }

    long decidedSeq() {
      return room.checkpoint().seq();
    }

    long lastSeq() {
      return room.head().seq();
    }
  }

  private final long gracePeriodNanos;
  private Map<RoomId, Deque<Sighting>> rooms = new HashMap<>();

  GracePeriodTracker(Duration gracePeriod) {
    this.gracePeriodNanos = gracePeriod.toNanos();
  }

  /**
   * Records the rooms that are currently unprocessed and forgets the others.
   *
   * @param nowNanos {@link System#nanoTime}
   * @return the rooms with new messages, messages whose grace period has elapsed, or changes
   */
  List<PendingRoom> update(List<Backlog> undecided, long nowNanos) {
    Map<RoomId, Deque<Sighting>> seen = HashMap.newHashMap(undecided.size());
    List<PendingRoom> pending = new ArrayList<>();
    for (Backlog room : undecided) {
      Deque<Sighting> sightings = rooms.getOrDefault(room.roomId(), new ArrayDeque<>(2));
      long decidedSeq = room.checkpoint().seq();
      long lastSeq = room.head().seq();
      long seenSeq = sightings.isEmpty() ? decidedSeq : sightings.getLast().seq();
      boolean fresh = lastSeq > seenSeq;
      if (fresh) {
        sightings.add(new Sighting(lastSeq, nowNanos));
      }
      long maturedSeq = decidedSeq;
      for (Sighting sighting : sightings) {
        if (nowNanos - sighting.nanos() >= gracePeriodNanos) {
          maturedSeq = Math.max(maturedSeq, sighting.seq());
        }
      }
      while (!sightings.isEmpty() && sightings.getFirst().seq() <= decidedSeq) {
        sightings.removeFirst();
      }
      if (fresh || maturedSeq > decidedSeq || room.head().rev() > room.checkpoint().rev()) {
        pending.add(new PendingRoom(room, maturedSeq));
      }
      seen.put(room.roomId(), sightings);
    }
    rooms = seen;
    return pending;
  }
}
