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
 * <p>Callers pass times from {@link System#nanoTime}. Not thread-safe: guarded by {@link
 * OutboundLock}.
 */
final class Outbox {

  /** No deadline. */
  static final long NEVER = Long.MAX_VALUE;

  /** Backoff added to the retry delay that the server requests. */
  private static final Backoff RETRY_BACKOFF =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

  /**
   * A message and the future returned to its sender.
   *
   * @param loaded whether the message was loaded from a previous run and therefore has no caller
   */
  record Entry(NewPost message, CompletableFuture<Ack> future, boolean loaded, long ordinal) {}

  private static final class RoomQueue {
    final TreeMap<Long, Entry> waiting = new TreeMap<>();
    int inFlight;
    int rejections;
    boolean paused;
    long pausedUntil;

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
          Comparator.<RoomQueue>comparingLong(room -> room.pausedUntil)
              .thenComparingLong(RoomQueue::head));

  /** Messages in flight in send order, each with its send ID. */
  private final LinkedHashMap<UUID, Long> inFlight = new LinkedHashMap<>();

  private long added;
  private long lastSendId;
  private boolean allPaused;
  private long allPausedUntil;

  Outbox(ClientSettings.Limits limits, RandomGenerator random) {
    this.maxPending = limits.maxPending();
    this.maxInFlight = limits.maxInFlight();
    this.maxInFlightPerRoom = limits.maxInFlightPerRoom();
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
  void add(NewPost message, CompletableFuture<Ack> future) {
    add(new Entry(message, future, false, added++));
  }

  /** Appends a message from a previous run, even if that exceeds the capacity. */
  void addLoaded(NewPost message) {
    add(new Entry(message, new CompletableFuture<>(), true, added++));
  }

  private void add(Entry entry) {
    NewPost message = entry.message;
    entries.put(message.clientId(), entry);
    RoomQueue room = rooms.computeIfAbsent(message.roomId(), id -> new RoomQueue());
    unindex(room);
    room.waiting.put(entry.ordinal, entry);
    index(room);
  }

  /** Returns the next message to send and marks it in flight, or returns null if none is due. */
  @Nullable NewPost next(long now) {
    resumeDueRooms(now);
    if (allPaused || ready.isEmpty() || inFlight.size() >= maxInFlight) {
      return null;
    }
    RoomQueue room = ready.firstEntry().getValue();
    unindex(room);
    Entry entry = room.waiting.pollFirstEntry().getValue();
    room.inFlight++;
    inFlight.put(entry.message.clientId(), ++lastSendId);
    index(room);
    return entry.message;
  }

  private void resumeDueRooms(long now) {
    if (allPaused && allPausedUntil <= now) {
      allPaused = false;
    }
    while (!held.isEmpty() && held.first().pausedUntil <= now) {
      RoomQueue room = held.first();
      unindex(room);
      room.paused = false;
      index(room);
    }
  }

  /** Returns the time at which {@link #next} may have a message without any other state change. */
  long deadline() {
    if (inFlight.size() >= maxInFlight) {
      return NEVER;
    }
    if (allPaused) {
      return entries.size() > inFlight.size() ? allPausedUntil : NEVER;
    }
    return held.isEmpty() ? NEVER : held.first().pausedUntil;
  }

  /** Returns the send ID of the oldest unacked message, or 0 if there is none. */
  long oldestSendId() {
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
    unindex(room);
    if (inFlight.remove(clientId) == null) {
      room.waiting.remove(entry.ordinal);
    } else {
      room.inFlight--;
    }
    room.rejections = 0;
    if (room.waiting.isEmpty()) {
      room.paused = false;
    }
    if (room.inFlight == 0 && room.waiting.isEmpty()) {
      rooms.remove(entry.message.roomId());
    } else {
      index(room);
    }
    return entry;
  }

  /**
   * Requeues a temporarily rejected message for a retry after {@code retryAfter} plus a growing
   * random backoff.
   *
   * @param allRooms whether to pause all rooms instead of only this one
   */
  void postpone(UUID clientId, Duration retryAfter, boolean allRooms, long now) {
    Entry entry = entries.get(clientId);
    if (entry == null || inFlight.remove(clientId) == null) {
      return;
    }
    RoomQueue room = room(entry);
    unindex(room);
    room.inFlight--;
    room.waiting.put(entry.ordinal, entry);
    long until = now + retryAfter.plus(RETRY_BACKOFF.wait(room.rejections++, random)).toNanos();
    if (allRooms) {
      allPausedUntil = allPaused ? Math.max(allPausedUntil, until) : until;
      allPaused = true;
    } else {
      room.pausedUntil = room.paused ? Math.max(room.pausedUntil, until) : until;
      room.paused = true;
    }
    index(room);
  }

  /** Requeues all in-flight messages after a disconnect. */
  void onDisconnected() {
    for (UUID clientId : inFlight.keySet()) {
      Entry entry = entries.get(clientId);
      if (entry != null) {
        RoomQueue room = room(entry);
        unindex(room);
        room.inFlight--;
        room.waiting.put(entry.ordinal, entry);
        index(room);
      }
    }
    inFlight.clear();
    allPaused = false;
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
   * Removes a room from the indexes. Call before changing its sort keys, and call {@link #index}
   * afterwards.
   */
  private void unindex(RoomQueue room) {
    if (room.paused) {
      held.remove(room);
    } else {
      ready.remove(room.head(), room);
    }
  }

  private void index(RoomQueue room) {
    if (room.waiting.isEmpty()) {
      return;
    }
    if (room.paused) {
      held.add(room);
    } else if (room.inFlight < maxInFlightPerRoom) {
      ready.put(room.head(), room);
    }
  }
}
