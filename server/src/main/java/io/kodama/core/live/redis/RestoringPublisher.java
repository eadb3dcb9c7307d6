package io.kodama.core.live.redis;

import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.RetainMode;
import io.kodama.model.RoomId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Publishes live events, and repeats the per-connection values that Redis may lack. Only this
 * server writes those values, so a repeat cannot overwrite a newer one. Thread-safe and
 * non-blocking.
 */
final class RestoringPublisher {

  private record Update(LiveEvent event, Future<?> result) {

    boolean hasFailed() {
      return result.state() == Future.State.FAILED;
    }

    boolean isConfirmedRemoval() {
      return event.isRemoval() && result.state() == Future.State.SUCCESS;
    }
  }

  private final RedisLivePublisher delegate;
  private final int maxUpdatesPerRoom;

  /** The latest update of each value, in the order of publication. */
  private final Map<RoomId, Map<LiveEvent.Key, Update>> updates = new HashMap<>();

  /** Written without this object's lock, because Lettuce fails commands under its own lock. */
  private final Set<RoomId> failedRooms = ConcurrentHashMap.newKeySet();

  /**
   * @param maxUpdatesPerRoom the bound on values and unconfirmed removals; further values are
   *     published only once
   */
  RestoringPublisher(RedisLivePublisher delegate, int maxUpdatesPerRoom) {
    this.delegate = delegate;
    this.maxUpdatesPerRoom = maxUpdatesPerRoom;
  }

  /** First retries the failed updates of the same rooms, which preserves each publisher's order. */
  synchronized CompletableFuture<Void> publish(List<LiveEvent> events) {
    if (!failedRooms.isEmpty() && delegate.isReady()) {
      events.stream().map(LiveEvent::roomId).distinct().forEach(this::retryRoom);
    }
    return send(events);
  }

  /** Retries all failed updates, and discards confirmed removals. Call it periodically. */
  synchronized void retryFailed() {
    discardConfirmedRemovals();
    List.copyOf(failedRooms).forEach(this::retryRoom);
  }

  /** Publishes all values and unconfirmed removals again. */
  synchronized void restoreAll() {
    discardConfirmedRemovals();
    List.copyOf(updates.keySet()).forEach(room -> repeat(room, _ -> true));
  }

  private void retryRoom(RoomId room) {
    if (failedRooms.remove(room)) {
      repeat(room, Update::hasFailed);
    }
  }

  private void repeat(RoomId room, Predicate<Update> filter) {
    send(
        updates.getOrDefault(room, Map.of()).values().stream()
            .filter(filter)
            .map(Update::event)
            .toList());
  }

  private CompletableFuture<Void> send(List<LiveEvent> events) {
    CompletableFuture<Void> result = delegate.publish(events);
    for (LiveEvent event : events) {
      if (event.keep() == RetainMode.HERE) {
        track(event, result);
      }
    }
    return result;
  }

  private void track(LiveEvent event, CompletableFuture<Void> result) {
    Map<LiveEvent.Key, Update> room =
        updates.computeIfAbsent(event.roomId(), _ -> new LinkedHashMap<>());
    room.remove(event.key());
    if (room.size() < maxUpdatesPerRoom) {
      room.put(event.key(), new Update(event, result));
      result.exceptionally(
          _ -> {
            failedRooms.add(event.roomId());
            return null;
          });
    }
  }

  private void discardConfirmedRemovals() {
    updates.values().forEach(room -> room.values().removeIf(Update::isConfirmedRemoval));
    updates.values().removeIf(Map::isEmpty);
  }
}
