package io.kodama.verify.workload;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Keep;
import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.ServerFrame;
import io.kodama.verify.history.Event;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Handles one device's live events: subscribes to the rooms it knows, and publishes. An event's
 * data is its number, plus padding for burst events. Thread-safe.
 */
final class DeviceLiveEvents {

  /** The name of burst events, which make slow consumers fall behind. */
  static final String BURST_EVENT = "flood";

  private static final String PADDING = "\"" + "x".repeat(3_500) + "\"";
  private static final AtomicLong NUMBERS = new AtomicLong();
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long STALL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(8);

  private final RunContext world;
  private final TreeSet<Integer> rooms = new TreeSet<>();
  private final Map<Integer, Map<String, Long>> retained = new TreeMap<>();
  private volatile boolean slow;
  private long lastStallNanos = System.nanoTime() - STALL_INTERVAL_NANOS;

  DeviceLiveEvents(RunContext world) {
    this.world = world;
  }

  void readSlowly() {
    slow = true;
  }

  /** Subscribes to all rooms listed in the welcome frame. */
  void subscribeAll(DeviceConnection open, Collection<Integer> known) {
    synchronized (this) {
      rooms.addAll(known);
    }
    open.enqueue(this::subscribe);
  }

  /** Adds a room to the subscription. Runs on the writer thread. */
  void subscribe(DeviceConnection open, int room) throws IOException {
    synchronized (this) {
      rooms.add(room);
    }
    subscribe(open);
  }

  private void subscribe(DeviceConnection open) throws IOException {
    List<Integer> subscribed;
    synchronized (this) {
      subscribed = List.copyOf(rooms);
    }
    world.journal().write(at -> new Event.Watch(at, open.number, subscribed));
    open.send(new ClientFrame.Watch(subscribed.stream().map(world::roomId).toList()));
  }

  /** Clears the subscriptions and retained values after a disconnect. */
  synchronized void onDisconnected() {
    rooms.clear();
    retained.clear();
  }

  /**
   * Discards a room's retained values, which no longer receive updates. The server resends them if
   * the user is added back.
   */
  synchronized void onRemoved(int room) {
    retained.remove(room);
  }

  /**
   * Returns whether a rejection concerns live events. Rejected events are dropped, which the
   * protocol allows.
   */
  static boolean isLiveEventRejection(ServerFrame.Refusal refusal) {
    return refusal.name() != null || refusal.word().equals("not_found");
  }

  /** Runs on the writer thread. */
  void publish(DeviceConnection open, int room, String name, String keep, int count)
      throws IOException {
    for (int i = 0; i < count; i++) {
      long n = NUMBERS.getAndIncrement();
      String data = "[" + n + (name.equals(BURST_EVENT) ? "," + PADDING : "") + "]";
      world.journal().write(at -> new Event.Publish(at, open.number, room, n, name, keep));
      open.send(new ClientFrame.Event(world.roomId(room), name, data, keep(keep)));
    }
  }

  private static @Nullable Keep keep(String word) {
    return switch (word) {
      case "last" -> Keep.LAST;
      case "here" -> Keep.HERE;
      default -> null;
    };
  }

  /** Runs on the device's thread. */
  void onEvent(DeviceConnection open, LiveEvent event) {
    Integer room = world.room(event.roomId());
    if (room == null) {
      return;
    }
    long n = number(event.data());
    int owner = event.keep() == Keep.HERE ? world.connection(event.from()) : Event.HTTP;
    world
        .journal()
        .write(
            at ->
                new Event.LiveEventReceived(
                    at, open.number, room, n, event.name(), owner, event.missed()));
    if (event.keep() != null) {
      keep(room, event.name() + " " + owner, event.isGone() ? null : n);
    }
    if (slow && event.name().equals(BURST_EVENT)) {
      stall();
    }
  }

  private static long number(String data) {
    if (!data.startsWith("[")) {
      return Event.FOREIGN;
    }
    int comma = data.indexOf(',');
    return Long.parseLong(data.substring(1, comma < 0 ? data.length() - 1 : comma));
  }

  private synchronized void keep(int room, String value, @Nullable Long n) {
    Map<String, Long> values = retained.computeIfAbsent(room, any -> new HashMap<>());
    if (n == null) {
      values.remove(value);
    } else {
      values.put(value, n);
    }
  }

  private void stall() {
    if (System.nanoTime() - lastStallNanos > STALL_INTERVAL_NANOS) {
      LockSupport.parkNanos(STALL_NANOS);
      lastStallNanos = System.nanoTime();
    }
  }

  /** Returns a snapshot of the retained values: for each room, the event number of each value. */
  synchronized Map<Integer, Map<String, Long>> retainedValues() {
    Map<Integer, Map<String, Long>> copy = new TreeMap<>();
    retained.forEach((room, values) -> copy.put(room, Map.copyOf(values)));
    return copy;
  }
}
