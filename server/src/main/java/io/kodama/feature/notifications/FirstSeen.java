package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.Follower.Behind;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * When this process first saw each undecided message: from then on live devices have their time to
 * say that they have it. By no clock of others; a message that waited somewhere for long before it
 * was stored gives them the same time. One thread.
 */
final class FirstSeen {

  private record Sighting(long seq, long nanos) {}

  /**
   * A room in which there is something to decide.
   *
   * @param ripeSeq up to which live devices have had their time; whoever has none can hear at once
   *     of all there is
   */
  record Look(Behind room, long ripeSeq) {

    RoomId roomId() {
      return room.roomId();
    }

    long decidedSeq() {
      return room.done().seq();
    }

    long lastSeq() {
      return room.head().seq();
    }
  }

  private final long waitNanos;
  private Map<RoomId, Deque<Sighting>> rooms = new HashMap<>();

  FirstSeen(Duration wait) {
    this.waitNanos = wait.toNanos();
  }

  /**
   * Takes note of what is undecided now, and forgets what no longer is.
   *
   * @param nowNanos {@link System#nanoTime}
   * @return rooms with messages that are new or have waited long enough, or with changes
   */
  List<Look> look(List<Behind> undecided, long nowNanos) {
    Map<RoomId, Deque<Sighting>> seen = HashMap.newHashMap(undecided.size());
    List<Look> looks = new ArrayList<>();
    for (Behind room : undecided) {
      Deque<Sighting> sightings = rooms.getOrDefault(room.roomId(), new ArrayDeque<>(2));
      long decidedSeq = room.done().seq();
      long lastSeq = room.head().seq();
      long seenSeq = sightings.isEmpty() ? decidedSeq : sightings.getLast().seq();
      boolean fresh = lastSeq > seenSeq;
      if (fresh) {
        sightings.add(new Sighting(lastSeq, nowNanos));
      }
      long ripeSeq = decidedSeq;
      for (Sighting sighting : sightings) {
        if (nowNanos - sighting.nanos() >= waitNanos) {
          ripeSeq = Math.max(ripeSeq, sighting.seq());
        }
      }
      while (!sightings.isEmpty() && sightings.getFirst().seq() <= decidedSeq) {
        sightings.removeFirst();
      }
      if (fresh || ripeSeq > decidedSeq || room.head().rev() > room.done().rev()) {
        looks.add(new Look(room, ripeSeq));
      }
      seen.put(room.roomId(), sightings);
    }
    rooms = seen;
    return looks;
  }
}
