package io.kodama.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Queues message changes until the server has applied them. Changes to one message are sent one at
 * a time, in order.
 *
 * <p>Thread-safe. Futures are never completed, and the store is never called, while the queue's
 * lock is held.
 */
final class ChangeQueue {

  /** Backoff while the server cannot accept changes. */
  private static final Backoff REPEAT = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** A change and the future returned to its caller. */
  static final class Entry {
    final Change change;
    final CompletableFuture<Void> promise;
    private int failures;
    private long notBefore;

    Entry(Change change, CompletableFuture<Void> promise) {
      this.change = change;
      this.promise = promise;
    }
  }

  private record Place(String roomId, long seq) {

    static Place of(Change change) {
      return new Place(change.roomId(), change.seq());
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Guards the store so that its order matches the queue. Acquired before {@link #lock}. */
  private final ReentrantLock storing = new ReentrantLock();

  private final ChangeStore store;
  private final int maxPending;
  private final RandomGenerator random;
  private final Map<UUID, Entry> entries = new LinkedHashMap<>();

  /** Messages that have a change in flight. */
  private final Set<Place> busy = new HashSet<>();

  private boolean allHeld;
  private long allHeldUntil;
  private @Nullable KodamaException over;

  ChangeQueue(ChangeStore store, int maxPending, RandomGenerator random) {
    this.store = store;
    this.maxPending = maxPending;
    this.random = random;
    store.load().forEach(change -> put(new Entry(change, new CompletableFuture<>())));
  }

  private void put(Entry entry) {
    entries.put(entry.change.id(), entry);
  }

  /**
   * Stores and queues a change. The stage completes when the server applies or permanently rejects
   * it.
   */
  CompletionStage<Void> add(Change change) {
    CompletableFuture<Void> promise = new CompletableFuture<>();
    storing.lock();
    try {
      RuntimeException refused = refusal();
      if (refused == null) {
        store.add(change);
        refused = keep(new Entry(change, promise));
      }
      if (refused != null) {
        promise.completeExceptionally(refused);
      }
    } catch (RuntimeException e) {
      promise.completeExceptionally(e);
    } finally {
      storing.unlock();
    }
    return promise.minimalCompletionStage();
  }

  private @Nullable RuntimeException refusal() {
    lock.lock();
    try {
      return over == null && entries.size() >= maxPending
          ? new OutboxFullException(entries.size() + " changes wait for the server")
          : over;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable RuntimeException keep(Entry entry) {
    lock.lock();
    try {
      if (over == null) {
        put(entry);
        changed.signalAll();
      }
      return over;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the pending changes of a room, in order. */
  List<Change> of(String roomId) {
    lock.lock();
    try {
      return entries.values().stream()
          .map(entry -> entry.change)
          .filter(change -> change.roomId().equals(roomId))
          .toList();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the next change to send, blocking until one is due. */
  Entry next() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (true) {
        long now = System.nanoTime();
        long wait = TimeUnit.HOURS.toNanos(1);
        Set<Place> passed = new HashSet<>(busy);
        for (Entry entry : entries.values()) {
          if (passed.add(Place.of(entry.change))) {
            long held = heldFor(entry, now);
            if (held <= 0) {
              busy.add(Place.of(entry.change));
              return entry;
            }
            wait = Math.min(wait, held);
          }
        }
        changed.awaitNanos(wait);
      }
    } finally {
      lock.unlock();
    }
  }

  private long heldFor(Entry entry, long now) {
    allHeld &= allHeldUntil - now > 0;
    long itself = entry.failures > 0 ? entry.notBefore - now : 0;
    return allHeld ? Math.max(itself, allHeldUntil - now) : itself;
  }

  /**
   * Schedules a retry after a temporary failure.
   *
   * @param retryAfter the delay requested by the server, which applies to all changes
   */
  void postpone(Entry entry, Duration retryAfter) {
    lock.lock();
    try {
      busy.remove(Place.of(entry.change));
      long now = System.nanoTime();
      entry.notBefore = now + REPEAT.wait(entry.failures++, random).toNanos();
      if (retryAfter.isPositive()) {
        allHeld = true;
        allHeldUntil = now + retryAfter.toNanos();
      }
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Removes a change that was applied or permanently rejected. */
  void remove(Entry entry) {
    lock.lock();
    try {
      busy.remove(Place.of(entry.change));
      entries.remove(entry.change.id());
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    storing.lock();
    try {
      store.remove(entry.change.id());
    } finally {
      storing.unlock();
    }
  }

  /** Requeues in-flight changes after a disconnect. Repeating a change is idempotent. */
  void disconnected() {
    lock.lock();
    try {
      busy.clear();
      entries.values().forEach(entry -> entry.failures = 0);
    } finally {
      lock.unlock();
    }
  }

  /** Stops the queue and closes the store. Pending changes remain in the store. */
  void stop(KodamaException reason) {
    List<Entry> left;
    lock.lock();
    try {
      over = reason;
      left = new ArrayList<>(entries.values());
      entries.clear();
    } finally {
      lock.unlock();
    }
    storing.lock();
    try {
      store.close();
    } finally {
      storing.unlock();
      left.forEach(entry -> entry.promise.completeExceptionally(reason));
    }
  }
}
