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
 * The rooms that this gateway holds, as they stand in Redis. What is held here is the truth; Redis
 * follows. Any thread; nothing blocks; answers of Redis are worked on by its I/O thread.
 *
 * <p>Rooms whose state in Redis is to be changed wait in one line, each once. One command is under
 * way at a time and takes the front of the line; what it asks for is what is wanted when it leaves,
 * not when the room was put in line. So the last call for a room wins, in whatever order threads
 * came, and under load many calls share one round trip.
 *
 * <p>Whenever it is not certain that Redis has what is held here (a command failed, the
 * subscription broke, the lease was gone), everything is registered anew, and the owner told when
 * that is done. Besides, each room is registered again every ten minutes, one by one, as an entry
 * lives for thirty.
 */
public final class Registration {

  private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
  private static final LuaScript REGISTER = LuaScript.named("delivery_register");

  /** Most rooms in one command: Redis serves others after one or two milliseconds. */
  private static final int CHUNK = 1_000;

  private static final Duration ROOM_LIVES = Duration.ofMinutes(30);

  /** In so many calls of {@link #refresh} each room is registered once. */
  private static final int REFRESHES = 1_200;

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** A call that waits until the line has moved up to a ticket. */
  private static final class Waiter {
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final long sinceNanos;
    private long ticket;

    Waiter(long ticket, long sinceNanos) {
      this.ticket = ticket;
      this.sinceNanos = sinceNanos;
    }
  }

  /** What one command changes, and up to which ticket the line has moved when it is done. */
  private record Chunk(long generation, List<RoomId> entered, List<RoomId> left, long ticket) {}

  private final RedisClients redis;
  private final Address address;
  private final Runnable onRegisteredAnew;
  private final Set<RoomId> held = ConcurrentHashMap.newKeySet();

  /** The line: each room and its ticket, ascending. */
  private final Map<RoomId, Long> line = new LinkedHashMap<>();

  private final List<Waiter> waiters = new ArrayList<>();
  private long lastTicket;

  /** Counts the doubts; answers to what was asked before the last one say nothing. */
  private long generation;

  private boolean inDoubt = true;
  private boolean underway;

  /** Whether something may have been missed that the owner has not been told of. */
  private boolean tellWhenDone;

  private boolean wasRegistered;

  private boolean closed;
  private Iterator<RoomId> round = Collections.emptyIterator();

  /**
   * @param onRegisteredAnew called when everything stands in Redis again after it was in doubt; not
   *     for the first time, when nothing can have been missed
   */
  Registration(RedisClients redis, Address address, Runnable onRegisteredAnew) {
    this.redis = redis;
    this.address = address;
    this.onRegisteredAnew = onRegisteredAnew;
  }

  boolean holds(RoomId room) {
    return held.contains(room);
  }

  /** Whether Redis has all that is held here, but for what is on its way. */
  synchronized boolean isCertain() {
    return !inDoubt && !tellWhenDone;
  }

  /**
   * Completes when the rooms stand in Redis; exceptionally when that took too long or this is
   * closed. They are held either way, and the owner is told when they stand after all.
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
      // In doubt there is no line; its end is known when everything is put in line.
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

  /** A hint came for a room that is not held: an entry was left behind. */
  void stray(RoomId room) {
    synchronized (this) {
      if (inDoubt || held.contains(room)) {
        return;
      }
      putInLine(List.of(room));
    }
    flush();
  }

  /** From now on it is not certain what Redis has. */
  synchronized void doubt() {
    inDoubt = true;
    underway = false;
    generation++;
    line.clear();
    waiters.forEach(waiter -> waiter.ticket = Long.MAX_VALUE);
  }

  /** The lease stands and hints arrive: if there was doubt, registers everything anew. */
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

  /** Registers the next few rooms again. Called twice a second. */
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

  /** Fails the calls that have waited too long. Called now and then. */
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

  /** The ticket of the last of these rooms. */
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
