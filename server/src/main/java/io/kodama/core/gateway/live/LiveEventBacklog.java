package io.kodama.core.gateway.live;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.LiveEventFrames;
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
public final class LiveEventBacklog {

  private final int maxTransientBytes;
  private final Map<Object, LiveEvent> pending = new LinkedHashMap<>();
  private final Deque<Object> transientKeys = new ArrayDeque<>();
  private final Map<RoomId, Long> missed = new HashMap<>(2);
  private int transientBytes;

  LiveEventBacklog(int maxTransientBytes) {
    this.maxTransientBytes = maxTransientBytes;
  }

  boolean isEmpty() {
    return pending.isEmpty();
  }

  /** Returns true if a new event can be sent directly and unmodified. */
  boolean isClear() {
    return pending.isEmpty() && missed.isEmpty();
  }

  void add(LiveEvent event) {
    if (event.keep() != RetainMode.NO) {
      pending.remove(event.key()); // move it to the end
      pending.put(event.key(), event);
      return;
    }
    Object key = new Object();
    pending.put(key, event);
    transientKeys.add(key);
    transientBytes += event.frame().length;
    while (transientBytes > maxTransientBytes) {
      LiveEvent oldest = pending.remove(transientKeys.remove());
      if (oldest != null) {
        transientBytes -= oldest.frame().length;
        missed.merge(oldest.roomId(), 1 + oldest.missed(), Long::sum);
      }
    }
  }

  /** Removes the next event and returns it ready to send. The backlog must not be empty. */
  LiveEvent next() {
    Iterator<LiveEvent> all = pending.values().iterator();
    LiveEvent event = all.next();
    all.remove();
    if (event.keep() != RetainMode.NO) {
      return event;
    }
    transientKeys.remove();
    transientBytes -= event.frame().length;
    return withMissed(event);
  }

  /** Adds the unreported drops of its room to an event that is about to be sent. */
  LiveEvent withMissed(LiveEvent event) {
    Long dropped =
        missed.isEmpty() || event.keep() != RetainMode.NO ? null : missed.remove(event.roomId());
    return dropped == null ? event : LiveEventFrames.addMissed(event, dropped);
  }

  /** Drops all pending events. */
  void clear() {
    pending.clear();
    transientKeys.clear();
    missed.clear();
    transientBytes = 0;
  }

  /** Drops the pending events of a room. */
  void removeRoom(RoomId room) {
    missed.remove(room);
    pending
        .entrySet()
        .removeIf(
            entry -> {
              LiveEvent event = entry.getValue();
              boolean isOfRoom = event.roomId().equals(room);
              if (isOfRoom && event.keep() == RetainMode.NO) {
                transientKeys.remove(entry.getKey());
                transientBytes -= event.frame().length;
              }
              return isOfRoom;
            });
  }
}
