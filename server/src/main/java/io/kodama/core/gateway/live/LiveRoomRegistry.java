package io.kodama.core.gateway.live;

import io.kodama.core.live.LiveConfig;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RetainMode;
import io.kodama.model.RoomId;
import io.kodama.platform.capacity.EvictingBudget;
import io.kodama.platform.capacity.HeapShare;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The rooms that have live event subscribers on this gateway. Events of other rooms are not
 * received. Thread-safe and non-blocking.
 */
public final class LiveRoomRegistry implements LiveEventBus.Receiver {

  private final LiveEventBus bus;
  private final LiveConfig limits;
  private final InstantSource clock;
  private final Map<RoomId, LiveRoom> rooms = new ConcurrentHashMap<>();

  private final EvictingBudget values = new EvictingBudget(HeapShare.LIVE_VALUES.bytes());

  /** Serializes bus subscription updates so that the last one reflects the current state. */
  private final ReentrantLock busLock = new ReentrantLock();

  /** The rooms subscribed on the bus. A room object that replaced another is subscribed again. */
  private final Map<RoomId, LiveRoom> busSubscriptions = new HashMap<>();

  /** Rooms whose subscriber count has changed since it was last published. */
  private final Set<RoomId> changedCounts = ConcurrentHashMap.newKeySet();

  LiveRoomRegistry(LiveEventBus bus, LiveConfig limits, InstantSource clock) {
    this.bus = bus;
    this.limits = limits;
    this.clock = clock;
  }

  /** Subscribes a connection to a room. Call on the connection's event loop. */
  LiveSubscription subscribe(RoomId roomId, LiveEventWriter viewer, LiveEventScheduler loop) {
    LiveRoom room =
        rooms.compute(
            roomId,
            (id, known) -> {
              LiveRoom one = known == null ? new LiveRoom(id, limits, values) : known;
              one.retain();
              return one;
            });
    LiveSubscription subscription = new LiveSubscription(viewer, room);
    room.subscribe(subscription, loop);
    changedCounts.add(roomId);
    updateBusSubscription(roomId);
    return subscription;
  }

  /** Cancels a subscription created by {@link #subscribe}. Call on the same event loop. */
  void unsubscribe(RoomId roomId, LiveSubscription subscription, LiveEventScheduler loop) {
    subscription.room().unsubscribe(subscription, loop);
    changedCounts.add(roomId);
    if (rooms.computeIfPresent(roomId, (id, known) -> known.release() ? null : known) == null) {
      subscription.room().close();
    }
    if (!rooms.containsKey(roomId)) {
      updateBusSubscription(roomId);
    }
  }

  /** Subscribes to or unsubscribes from the room on the bus, according to its current state. */
  private void updateBusSubscription(RoomId roomId) {
    busLock.lock();
    try {
      LiveRoom room = rooms.get(roomId);
      if (room == null) {
        if (busSubscriptions.remove(roomId) != null) {
          bus.unwatch(roomId);
        }
      } else if (busSubscriptions.put(roomId, room) != room) {
        bus.watch(roomId, room.localSubscribers());
      }
    } finally {
      busLock.unlock();
    }
  }

  void publishCounts() {
    for (RoomId roomId : Set.copyOf(changedCounts)) {
      changedCounts.remove(roomId);
      LiveRoom room = rooms.get(roomId);
      if (room != null) {
        bus.setSubscriberCount(roomId, room.localSubscribers());
        room.sendCountIfChanged();
      }
    }
  }

  @Override
  public void onEvents(List<LiveEvent> events) {
    for (int i = 0; i < events.size(); i++) {
      LiveEvent event = events.get(i);
      LiveRoom room = rooms.get(event.roomId());
      if (room != null) {
        room.onEvent(event);
        if (event.keep() != RetainMode.NO) {
          room.updateMemory();
        }
      }
    }
  }

  @Override
  public void onState(RoomId roomId, List<LiveEvent> kept, int elsewhere) {
    LiveRoom room = rooms.get(roomId);
    if (room != null) {
      room.replaceState(kept, elsewhere, clock.instant());
      room.updateMemory();
      changedCounts.add(roomId);
    }
  }

  @Override
  public void onWatchers(RoomId roomId, int elsewhere) {
    LiveRoom room = rooms.get(roomId);
    if (room != null) {
      room.setRemoteSubscribers(elsewhere);
      changedCounts.add(roomId);
    }
  }
}
