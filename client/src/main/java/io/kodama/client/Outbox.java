package io.kodama.client;

import io.kodama.client.frame.NewPost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides the order and timing of outgoing messages.
 *
 * <p>Each room has a FIFO queue with a limit on messages in flight, one by default. Otherwise the
 * server could reject a message as {@code busy} and accept the next, which would reorder them. A
 * rejected message returns to its position, and its room pauses until the retry is due. Across
 * rooms, the oldest message goes first.
 *
 * <p>Callers pass times from {@link System#nanoTime}. Not thread-safe: guarded by {@link Outbound}.
 */
final class Outbox {

  /** No deadline. */
  static final long NEVER = Long.MAX_VALUE;

  /** Backoff added to the retry delay that the server requests. */
  private static final Backoff REPEAT = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

  /**
   * A message and the future returned to its sender.
   *
   * @param loaded whether the message was loaded from a previous run and therefore has no caller
   */
  record Entry(NewPost message, CompletableFuture<Ack> promise, boolean loaded, long ordinal) {}

  private static final class RoomQueue {
    final TreeMap<Long, Entry> waiting = new TreeMap<>();
    int inFlight;
    int refusals;
    boolean held;
    long heldUntil;

    long head() {
      return waiting.isEmpty() ? NEVER : waiting.firstKey();
    }
  }

  private final int maxPending;
  private final int maxInFlight;
  private final int maxInFlightPerRoom;
  private final RandomGenerator random;
  private final Map<UUID, Entry> entries = new HashMap<>();
  private final Map<String, RoomQueue> rooms = new HashMap<>();

  /** Rooms that may send now, ordered by the age of their first message. */
  private final TreeMap<Long, RoomQueue> ready = new TreeMap<>();

  private final TreeSet<RoomQueue> held =
      new TreeSet<>(
          Comparator.<RoomQueue>comparingLong(room -> room.heldUntil)
              .thenComparingLong(RoomQueue::head));

  /** Messages in flight in send order, each with its send ID. */
  private final LinkedHashMap<UUID, Long> inFlight = new LinkedHashMap<>();

  private long added;
  private long sendings;
  private boolean allHeld;
  private long allHeldUntil;

  Outbox(Settings.Bounds bounds, RandomGenerator random) {
    this.maxPending = bounds.maxPending();
    this.maxInFlight = bounds.maxInFlight();
    this.maxInFlightPerRoom = bounds.maxInFlightPerRoom();
    this.random = random;
  }

  int size() {
    return entries.size();
  }

  boolean isFull() {
    return entries.size() >= maxPending;
  }

  @Nullable Entry find(UUID clientId) {
    return entries.get(clientId);
  }

  /** Appends a message to its room's queue. The caller must check {@link #isFull} first. */
  void add(NewPost message, CompletableFuture<Ack> promise) {
    add(new Entry(message, promise, false, added++));
  }

  /** Appends a message from a previous run, even if that exceeds the capacity. */
  void addLoaded(NewPost message) {
    add(new Entry(message, new CompletableFuture<>(), true, added++));
  }

  private void add(Entry entry) {
    NewPost message = entry.message;
    entries.put(message.clientId(), entry);
    RoomQueue room = rooms.computeIfAbsent(message.roomId(), id -> new RoomQueue());
    unlist(room);
    room.waiting.put(entry.ordinal, entry);
    list(room);
  }

  /** Returns the next message to send and marks it in flight, or returns null if none is due. */
  @Nullable NewPost next(long now) {
    release(now);
    if (allHeld || ready.isEmpty() || inFlight.size() >= maxInFlight) {
      return null;
    }
    RoomQueue room = ready.firstEntry().getValue();
    unlist(room);
    Entry entry = room.waiting.pollFirstEntry().getValue();
    room.inFlight++;
    inFlight.put(entry.message.clientId(), ++sendings);
    list(room);
    return entry.message;
  }

  private void release(long now) {
    if (allHeld && allHeldUntil <= now) {
      allHeld = false;
    }
    while (!held.isEmpty() && held.first().heldUntil <= now) {
      RoomQueue room = held.first();
      unlist(room);
      room.held = false;
      list(room);
    }
  }

  /** Returns the time at which {@link #next} may have a message without any other state change. */
  long deadline() {
    if (inFlight.size() >= maxInFlight) {
      return NEVER;
    }
    if (allHeld) {
      return entries.size() > inFlight.size() ? allHeldUntil : NEVER;
    }
    return held.isEmpty() ? NEVER : held.first().heldUntil;
  }

  /** Returns the send ID of the oldest unacked message, or 0 if there is none. */
  long oldestSending() {
    return inFlight.isEmpty() ? 0 : inFlight.firstEntry().getValue();
  }

  /**
   * Removes a message that was acked or permanently rejected. Returns null if it was already
   * removed.
   */
  @Nullable Entry remove(UUID clientId) {
    Entry entry = entries.remove(clientId);
    if (entry == null) {
      return null;
    }
    RoomQueue room = room(entry);
    unlist(room);
    if (inFlight.remove(clientId) == null) {
      room.waiting.remove(entry.ordinal);
    } else {
      room.inFlight--;
    }
    room.refusals = 0;
    if (room.waiting.isEmpty()) {
      room.held = false;
    }
    if (room.inFlight == 0 && room.waiting.isEmpty()) {
      rooms.remove(entry.message.roomId());
    } else {
      list(room);
    }
    return entry;
  }

  /**
   * Requeues a temporarily rejected message for a retry after {@code retryAfter} plus a growing
   * random backoff.
   *
   * @param everything whether to pause all rooms instead of only this one
   */
  void postpone(UUID clientId, Duration retryAfter, boolean everything, long now) {
    Entry entry = entries.get(clientId);
    if (entry == null || inFlight.remove(clientId) == null) {
      return;
    }
    RoomQueue room = room(entry);
    unlist(room);
    room.inFlight--;
    room.waiting.put(entry.ordinal, entry);
    long until = now + retryAfter.plus(REPEAT.wait(room.refusals++, random)).toNanos();
    if (everything) {
      allHeldUntil = allHeld ? Math.max(allHeldUntil, until) : until;
      allHeld = true;
    } else {
      room.heldUntil = room.held ? Math.max(room.heldUntil, until) : until;
      room.held = true;
    }
    list(room);
  }

  /** Requeues all in-flight messages after a disconnect. */
  void disconnected() {
    for (UUID clientId : inFlight.keySet()) {
      Entry entry = entries.get(clientId);
      if (entry != null) {
        RoomQueue room = room(entry);
        unlist(room);
        room.inFlight--;
        room.waiting.put(entry.ordinal, entry);
        list(room);
      }
    }
    inFlight.clear();
    allHeld = false;
  }

  /** Removes and returns all entries, in the order added. */
  List<Entry> clear() {
    List<Entry> all = new ArrayList<>(entries.values());
    all.sort(Comparator.comparingLong(entry -> entry.ordinal));
    entries.clear();
    rooms.clear();
    ready.clear();
    held.clear();
    inFlight.clear();
    return all;
  }

  private RoomQueue room(Entry entry) {
    RoomQueue room = rooms.get(entry.message.roomId());
    if (room == null) {
      throw new IllegalStateException("no queue for room " + entry.message.roomId());
    }
    return room;
  }

  /**
   * Removes a room from the indexes. Call before changing its sort keys, and call {@link #list}
   * afterwards.
   */
  private void unlist(RoomQueue room) {
    if (room.held) {
      held.remove(room);
    } else {
      ready.remove(room.head(), room);
    }
  }

  private void list(RoomQueue room) {
    if (room.waiting.isEmpty()) {
      return;
    }
    if (room.held) {
      held.add(room);
    } else if (room.inFlight < maxInFlightPerRoom) {
      ready.put(room.head(), room);
    }
  }
}
