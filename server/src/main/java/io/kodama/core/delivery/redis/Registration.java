package io.kodama.core.delivery.redis;

import io.kodama.model.RoomId;
import io.kodama.platform.redis.LuaScript;
import io.kodama.platform.redis.RedisClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mirrors the rooms that this gateway holds into Redis. The local set is the source of truth.
 * Thread-safe and non-blocking; replies are handled on the Redis I/O thread.
 *
 * <p>Rooms whose state in Redis must change wait in one queue, each at most once. One command is in
 * flight at a time and takes the head of the queue. It sends each room's state as of that moment,
 * not as of queuing. The last call for a room therefore wins regardless of thread order, and under
 * load many calls share one round trip.
 *
 * <p>Whenever Redis may differ from the local set (a command failed, the subscription broke or the
 * lease was lost), all rooms are registered again and the owner is notified afterwards. In
 * addition, each room is gradually refreshed every ten minutes, because an entry expires after
 * thirty.
 */
public final class Registration {

  private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
  private static final LuaScript REGISTER = LuaScript.named("delivery_register");

  /**
   * Maximum number of rooms per command, so that Redis is blocked for only one or two milliseconds.
   */
  private static final int CHUNK = 1_000;

  private static final Duration ROOM_LIVES = Duration.ofMinutes(30);

  /** Each room is refreshed once in this many calls of {@link #refresh}. */
  private static final int REFRESHES = 1_200;

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** A call that waits until the queue has been processed up to a ticket. */
  private static final class Waiter {
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final long sinceNanos;
    private long ticket;

    Waiter(long ticket, long sinceNanos) {
      this.ticket = ticket;
      this.sinceNanos = sinceNanos;
    }
  }

  /** The changes of one command, and the ticket up to which it processes the queue. */
  private record Chunk(long generation, List<RoomId> entered, List<RoomId> left, long ticket) {}

  private final RedisClients redis;
  private final Address address;
  private final Runnable onRegisteredAnew;
  private final Set<RoomId> held = ConcurrentHashMap.newKeySet();

  /** The queue: each room with its ticket, in ascending order. */
  private final Map<RoomId, Long> line = new LinkedHashMap<>();

  private final List<Waiter> waiters = new ArrayList<>();
  private long lastTicket;

  /** Incremented on each invalidation. Replies to commands of an earlier generation are ignored. */
  private long generation;

  private boolean inDoubt = true;
  private boolean underway;

  /** Whether hints may have been missed and the owner has not been notified yet. */
  private boolean tellWhenDone;

  private boolean wasRegistered;

  private boolean closed;
  private Iterator<RoomId> round = Collections.emptyIterator();

  /**
   * @param onRegisteredAnew called when all rooms are in Redis again after an invalidation; not
   *     called for the first registration, when nothing can have been missed
   */
  Registration(RedisClients redis, Address address, Runnable onRegisteredAnew) {
    this.redis = redis;
    this.address = address;
    this.onRegisteredAnew = onRegisteredAnew;
  }

  boolean holds(RoomId room) {
    return held.contains(room);
  }

  /** Returns whether Redis has all held rooms, apart from changes in flight. */
  synchronized boolean isCertain() {
    return !inDoubt && !tellWhenDone;
  }

  /**
   * Completes when the rooms are registered in Redis, or exceptionally on timeout or close. The
   * rooms are held either way, and the owner is notified if they are registered later.
   */
  CompletableFuture<Void> add(Collection<RoomId> rooms) {
    if (rooms.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    Waiter waiter;
    synchronized (this) {
      if (closed) {
        return CompletableFuture.failedFuture(new IllegalStateException("the inbox is closed"));
      }
      held.addAll(rooms);
      // There is no queue while invalidated. The ticket is assigned when all rooms are queued
      // again.
      waiter = new Waiter(inDoubt ? Long.MAX_VALUE : putInLine(rooms), redis.nanoTime());
      waiters.add(waiter);
    }
    flush();
    return waiter.done;
  }

  void remove(Collection<RoomId> rooms) {
    synchronized (this) {
      rooms.forEach(held::remove);
      if (!inDoubt) {
        putInLine(rooms);
      }
    }
    flush();
  }

  /** Removes a stale entry, after a hint arrived for a room that is not held. */
  void stray(RoomId room) {
    synchronized (this) {
      if (inDoubt || held.contains(room)) {
        return;
      }
      putInLine(List.of(room));
    }
    flush();
  }

  /** Marks the state in Redis as unknown. */
  synchronized void doubt() {
    inDoubt = true;
    underway = false;
    generation++;
    line.clear();
    waiters.forEach(waiter -> waiter.ticket = Long.MAX_VALUE);
  }

  /**
   * Registers all rooms again if the state was invalidated. Call when the lease is valid and hints
   * arrive.
   */
  void registerIfInDoubt() {
    int rooms;
    synchronized (this) {
      if (!inDoubt || closed) {
        return;
      }
      inDoubt = false;
      tellWhenDone = tellWhenDone || wasRegistered || !held.isEmpty();
      wasRegistered = true;
      long end = putInLine(held);
      waiters.forEach(waiter -> waiter.ticket = end);
      rooms = line.size();
    }
    if (rooms > 0) {
      LOG.atInfo().addKeyValue("rooms", rooms).log("registering all rooms of this gateway");
    }
    tellIfDone();
    flush();
  }

  private void tellIfDone() {
    synchronized (this) {
      if (!tellWhenDone || inDoubt || underway || !line.isEmpty()) {
        return;
      }
      tellWhenDone = false;
    }
    onRegisteredAnew.run();
  }

  /** Refreshes the next few rooms. Called twice a second. */
  void refresh() {
    synchronized (this) {
      if (inDoubt || !line.isEmpty() || held.isEmpty()) {
        return;
      }
      if (!round.hasNext()) {
        round = held.iterator();
      }
      List<RoomId> some = new ArrayList<>();
      for (int left = Math.ceilDiv(held.size(), REFRESHES); left > 0 && round.hasNext(); left--) {
        some.add(round.next());
      }
      putInLine(some);
    }
    flush();
  }

  /** Fails the calls that have timed out. Called periodically. */
  void expire() {
    long now = redis.nanoTime();
    List<Waiter> late;
    synchronized (this) {
      late = waiters.stream().filter(w -> now - w.sinceNanos > PATIENCE.toNanos()).toList();
      waiters.removeAll(late);
      tellWhenDone = tellWhenDone || !late.isEmpty();
    }
    late.forEach(
        waiter -> waiter.done.completeExceptionally(new TimeoutException("Redis is away")));
    tellIfDone();
  }

  void close() {
    List<Waiter> left;
    synchronized (this) {
      closed = true;
      doubt();
      left = List.copyOf(waiters);
      waiters.clear();
    }
    left.forEach(
        waiter ->
            waiter.done.completeExceptionally(new IllegalStateException("the inbox is closed")));
  }

  /** Queues rooms and returns the highest of their tickets. */
  private long putInLine(Collection<RoomId> rooms) {
    long last = 0;
    for (RoomId room : rooms) {
      Long standing = line.get(room);
      long ticket = standing == null ? ++lastTicket : standing;
      line.putIfAbsent(room, ticket);
      last = Math.max(last, ticket);
    }
    return last;
  }

  private void flush() {
    Chunk chunk = next();
    if (chunk != null) {
      List<Object> args = new ArrayList<>();
      args.add(address);
      args.add(ROOM_LIVES.toSeconds());
      args.add(chunk.entered().size());
      Stream.of(chunk.entered(), chunk.left()).flatMap(List::stream).forEach(args::add);
      redis
          .run(REGISTER, List.of(Keys.GATEWAYS), args)
          .whenComplete((answer, failure) -> answered(chunk, answer, failure));
    }
  }

  private synchronized @Nullable Chunk next() {
    if (underway || inDoubt || closed) {
      return null;
    }
    List<RoomId> entered = new ArrayList<>();
    List<RoomId> left = new ArrayList<>();
    long ticket = 0;
    Iterator<Map.Entry<RoomId, Long>> front = line.entrySet().iterator();
    for (int i = 0; i < CHUNK && front.hasNext(); i++) {
      Map.Entry<RoomId, Long> entry = front.next();
      (held.contains(entry.getKey()) ? entered : left).add(entry.getKey());
      ticket = entry.getValue();
      front.remove();
    }
    underway = !entered.isEmpty() || !left.isEmpty();
    return underway ? new Chunk(generation, entered, left, ticket) : null;
  }

  private void answered(Chunk chunk, @Nullable List<Object> answer, @Nullable Throwable failure) {
    boolean isDone = answer != null && (Long) answer.getFirst() == 1;
    List<Waiter> served;
    synchronized (this) {
      if (chunk.generation() != generation) {
        return;
      }
      underway = false;
      if (!isDone) {
        LOG.atInfo().log(
            "rooms could not be registered: {}", failure == null ? "no lease" : failure.toString());
        doubt();
        return;
      }
      served = waiters.stream().filter(waiter -> waiter.ticket <= chunk.ticket()).toList();
      waiters.removeAll(served);
    }
    served.forEach(waiter -> waiter.done.complete(null));
    tellIfDone();
    flush();
  }
}
