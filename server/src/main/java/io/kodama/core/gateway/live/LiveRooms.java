package io.kodama.core.gateway.live;

import io.kodama.core.live.LiveBus;
import io.kodama.core.live.LiveEvent;
import io.kodama.model.RoomId;
import io.kodama.platform.config.LiveConfig;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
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
public final class LiveRooms implements LiveBus.Receiver, AutoCloseable {

  private final LiveBus bus;
  private final LiveConfig limits;
  private final InstantSource clock;
  private final Map<RoomId, LiveRoom> rooms = new ConcurrentHashMap<>();

  /** Serializes bus subscription updates so that the last one reflects the current state. */
  private final ReentrantLock wanting = new ReentrantLock();

  /** The rooms subscribed on the bus. A room object that replaced another is subscribed again. */
  private final Map<RoomId, LiveRoom> wanted = new HashMap<>();

  /** Rooms whose subscriber count has changed since it was last published. */
  private final Set<RoomId> uncounted = ConcurrentHashMap.newKeySet();

  private final PeriodicTask counting;

  LiveRooms(LiveBus bus, LiveConfig limits, Duration countPeriod, InstantSource clock) {
    this.bus = bus;
    this.limits = limits;
    this.clock = clock;
    this.counting = new PeriodicTask("watchers", countPeriod, this::count);
  }

  void open() {
    bus.open(this);
    counting.startLater();
  }

  @Override
  public void close() {
    counting.close();
  }

  /** Subscribes a connection to a room. Call on the connection's event loop. */
  Place watch(RoomId roomId, Viewer viewer, LiveLoop loop) {
    LiveRoom room =
        rooms.compute(
            roomId,
            (id, known) -> {
              LiveRoom one = known == null ? new LiveRoom(id, limits) : known;
              one.hold();
              return one;
            });
    Place place = new Place(viewer, room);
    room.take(place, loop);
    uncounted.add(roomId);
    want(roomId);
    return place;
  }

  /** Cancels a subscription created by {@link #watch}. Call on the same event loop. */
  void leave(RoomId roomId, Place place, LiveLoop loop) {
    place.room().leave(place, loop);
    uncounted.add(roomId);
    rooms.computeIfPresent(roomId, (id, known) -> known.release() ? null : known);
    if (!rooms.containsKey(roomId)) {
      want(roomId);
    }
  }

  /** Subscribes to or unsubscribes from the room on the bus, according to its current state. */
  private void want(RoomId roomId) {
    wanting.lock();
    try {
      LiveRoom room = rooms.get(roomId);
      if (room == null) {
        if (wanted.remove(roomId) != null) {
          bus.unwatch(roomId);
        }
      } else if (wanted.put(roomId, room) != room) {
        bus.watch(roomId, room.watchersHere());
      }
    } finally {
      wanting.unlock();
    }
  }

  private void count() {
    for (RoomId roomId : Set.copyOf(uncounted)) {
      uncounted.remove(roomId);
      LiveRoom room = rooms.get(roomId);
      if (room != null) {
        bus.count(roomId, room.watchersHere());
        room.tellIfChanged();
      }
    }
  }

  @Override
  public void onEvents(List<LiveEvent> events) {
    for (LiveEvent event : events) {
      LiveRoom room = rooms.get(event.roomId());
      if (room != null) {
        room.hear(event);
      }
    }
  }

  @Override
  public void onState(RoomId roomId, List<LiveEvent> kept, int elsewhere) {
    LiveRoom room = rooms.get(roomId);
    if (room != null) {
      room.stand(kept, elsewhere, clock.instant());
      uncounted.add(roomId);
    }
  }

  @Override
  public void onWatchers(RoomId roomId, int elsewhere) {
    LiveRoom room = rooms.get(roomId);
    if (room != null) {
      room.elsewhere(elsewhere);
      uncounted.add(roomId);
    }
  }
}
