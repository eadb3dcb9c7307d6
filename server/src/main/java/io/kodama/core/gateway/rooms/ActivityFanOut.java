package io.kodama.core.gateway.rooms;

import io.kodama.model.UserId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends {@code read} and {@code typing} frames to the observers of a room on one event loop. In a
 * large room, {@code read} frames wait for the next tick, so that each observer receives them in
 * one socket write. Confined to that loop.
 */
final class ActivityFanOut {

  /** The protocol allows delaying {@code read} frames in rooms with more members than this. */
  private static final int LARGE_ROOM = 100;

  /** The most frames that wait per room. Keeps one batch far below the size of a write queue. */
  private static final int MAX_DEFERRED = 256;

  private final Map<RoomSubscribers, Map<UserId, ActivityFrame>> deferred = new HashMap<>();

  void deliver(RoomSubscribers room, ActivityFrame frame) {
    if (room.observers().isEmpty()) {
      return;
    }
    if (!frame.deferrable() || !(deferred.containsKey(room) || room.hasMoreUsersThan(LARGE_ROOM))) {
      send(room, List.of(frame));
      return;
    }
    Map<UserId, ActivityFrame> frames = deferred.computeIfAbsent(room, _ -> new LinkedHashMap<>());
    frames.put(frame.userId(), frame);
    if (frames.size() == MAX_DEFERRED) {
      deferred.remove(room);
      send(room, frames.values());
    }
  }

  /** Sends all deferred frames. */
  void flush() {
    deferred.forEach((room, frames) -> send(room, frames.values()));
    deferred.clear();
  }

  private static void send(RoomSubscribers room, Collection<ActivityFrame> frames) {
    List<ActivityFrame> essential = frames.stream().filter(ActivityFrame::essential).toList();
    List<RoomSubscription> observers = room.observers();
    for (int i = observers.size() - 1; i >= 0; i--) {
      RoomConnection connection = observers.get(i).connection();
      for (ActivityFrame frame : connection.usesHead() ? essential : frames) {
        if (!connection.isUser(frame.userId())) {
          connection.send(frame.bytes());
        }
      }
    }
  }
}
