package io.kodama.core.gateway.live;

import io.kodama.core.gateway.socket.BufferMeter;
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

  /** The approximate memory of an entry, without its event. */
  static final int ENTRY_BYTES = 64;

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
    dropOldest(maxTransientBytes);
  }

  /** Drops all transient events, which count as missed. Returns false if there were none. */
  boolean dropTransient() {
    boolean hadAny = transientBytes > 0;
    dropOldest(0);
    return hadAny;
  }

  private void dropOldest(int keptBytes) {
    while (transientBytes > keptBytes) {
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

  void measure(BufferMeter meter) {
    if (!pending.isEmpty()) {
      long retainedBytes = 0;
      if (pending.size() > transientKeys.size()) {
        for (LiveEvent event : pending.values()) {
          retainedBytes += event.keep() == RetainMode.NO ? 0 : event.frame().length;
        }
      }
      meter.addOwn((long) pending.size() * ENTRY_BYTES);
      meter.addShared(
          () -> pending.values().stream().map(LiveEvent::frame).iterator(),
          pending.size(),
          transientBytes + retainedBytes);
    }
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
