package io.kodama.core.gateway.live;

import io.kodama.core.live.Keep;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.protocol.EventFrames;
import io.kodama.model.RoomId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Undelivered live events, in arrival order. Retained values are conflated to the newest. Transient
 * events are bounded in bytes: the oldest are dropped, and the room's next transient event reports
 * how many were missed. Not thread-safe.
 */
public final class Untold {

  private final int maxPassingBytes;
  private final Map<Object, LiveEvent> waiting = new LinkedHashMap<>();
  private final Deque<Object> passing = new ArrayDeque<>();
  private final Map<RoomId, Long> missed = new HashMap<>(2);
  private int passingBytes;

  Untold(int maxPassingBytes) {
    this.maxPassingBytes = maxPassingBytes;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Returns true if a new event can be sent directly and unmodified. */
  boolean isClear() {
    return waiting.isEmpty() && missed.isEmpty();
  }

  void add(LiveEvent event) {
    if (event.keep() != Keep.NO) {
      waiting.remove(event.key()); // move it to the end
      waiting.put(event.key(), event);
      return;
    }
    Object place = new Object();
    waiting.put(place, event);
    passing.add(place);
    passingBytes += event.frame().length;
    while (passingBytes > maxPassingBytes) {
      LiveEvent oldest = waiting.remove(passing.remove());
      if (oldest != null) {
        passingBytes -= oldest.frame().length;
        missed.merge(oldest.roomId(), 1 + oldest.missed(), Long::sum);
      }
    }
  }

  /** Removes the next event and returns it ready to send. The backlog must not be empty. */
  LiveEvent next() {
    Iterator<LiveEvent> all = waiting.values().iterator();
    LiveEvent event = all.next();
    all.remove();
    if (event.keep() != Keep.NO) {
      return event;
    }
    passing.remove();
    passingBytes -= event.frame().length;
    return withMissed(event);
  }

  /** Adds the unreported drops of its room to an event that is about to be sent. */
  LiveEvent withMissed(LiveEvent event) {
    Long dropped =
        missed.isEmpty() || event.keep() != Keep.NO ? null : missed.remove(event.roomId());
    return dropped == null ? event : EventFrames.addMissed(event, dropped);
  }

  /** Drops all pending events. */
  void clear() {
    waiting.clear();
    passing.clear();
    missed.clear();
    passingBytes = 0;
  }

  /** Drops the pending events of a room. */
  void forget(RoomId room) {
    missed.remove(room);
    waiting
        .entrySet()
        .removeIf(
            entry -> {
              LiveEvent event = entry.getValue();
              boolean isOfRoom = event.roomId().equals(room);
              if (isOfRoom && event.keep() == Keep.NO) {
                passing.remove(entry.getKey());
                passingBytes -= event.frame().length;
              }
              return isOfRoom;
            });
  }
}
