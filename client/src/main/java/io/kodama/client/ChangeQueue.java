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
  private static final Backoff RETRY_BACKOFF =
      new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

  /** A change and the future returned to its caller. */
  static final class Entry {
    final Change change;
    final CompletableFuture<Void> future;
    private int failures;
    private long notBefore;

    Entry(Change change, CompletableFuture<Void> future) {
      this.change = change;
      this.future = future;
    }
  }

  private record MessagePosition(String roomId, long seq) {

    static MessagePosition of(Change change) {
      return new MessagePosition(change.roomId(), change.seq());
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** Guards the store so that its order matches the queue. Acquired before {@link #lock}. */
  private final ReentrantLock storeLock = new ReentrantLock();

  private final ChangeStore store;
  private final int maxPending;
  private final RandomGenerator random;
  private final Map<UUID, Entry> entries = new LinkedHashMap<>();

  /** Messages that have a change in flight. */
  private final Set<MessagePosition> inFlight = new HashSet<>();

  private boolean paused;
  private long pausedUntil;
  private @Nullable KodamaException stopReason;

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
    CompletableFuture<Void> future = new CompletableFuture<>();
    storeLock.lock();
    try {
      RuntimeException failure = checkAccepting();
      if (failure == null) {
        store.add(change);
        failure = enqueue(new Entry(change, future));
      }
      if (failure != null) {
        future.completeExceptionally(failure);
      }
    } catch (RuntimeException e) {
      future.completeExceptionally(e);
    } finally {
      storeLock.unlock();
    }
    return future.minimalCompletionStage();
  }

  private @Nullable RuntimeException checkAccepting() {
    lock.lock();
    try {
      return stopReason == null && entries.size() >= maxPending
          ? new OutboxFullException(
              "The change queue is full: " + entries.size() + " changes are pending")
          : stopReason;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable RuntimeException enqueue(Entry entry) {
    lock.lock();
    try {
      if (stopReason == null) {
        put(entry);
        changed.signalAll();
      }
      return stopReason;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the pending changes of a room, in order. */
  List<Change> pendingIn(String roomId) {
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
        Set<MessagePosition> seen = new HashSet<>(inFlight);
        for (Entry entry : entries.values()) {
          if (seen.add(MessagePosition.of(entry.change))) {
            long delay = remainingDelay(entry, now);
            if (delay <= 0) {
              inFlight.add(MessagePosition.of(entry.change));
              return entry;
            }
            wait = Math.min(wait, delay);
          }
        }
        changed.awaitNanos(wait);
      }
    } finally {
      lock.unlock();
    }
  }

  private long remainingDelay(Entry entry, long now) {
    paused &= pausedUntil - now > 0;
    long retryDelay = entry.failures > 0 ? entry.notBefore - now : 0;
    return paused ? Math.max(retryDelay, pausedUntil - now) : retryDelay;
  }

  /**
   * Schedules a retry after a temporary failure.
   *
   * @param retryAfter the delay requested by the server, which applies to all changes
   */
  void postpone(Entry entry, Duration retryAfter) {
    lock.lock();
    try {
      inFlight.remove(MessagePosition.of(entry.change));
      long now = System.nanoTime();
      entry.notBefore = now + RETRY_BACKOFF.wait(entry.failures++, random).toNanos();
      if (retryAfter.isPositive()) {
        paused = true;
        pausedUntil = now + retryAfter.toNanos();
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
      inFlight.remove(MessagePosition.of(entry.change));
      entries.remove(entry.change.id());
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    storeLock.lock();
    try {
      store.remove(entry.change.id());
    } finally {
      storeLock.unlock();
    }
  }

  /** Requeues in-flight changes after a disconnect. Repeating a change is idempotent. */
  void onDisconnected() {
    lock.lock();
    try {
      inFlight.clear();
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
      stopReason = reason;
      left = new ArrayList<>(entries.values());
      entries.clear();
    } finally {
      lock.unlock();
    }
    storeLock.lock();
    try {
      store.close();
    } finally {
      storeLock.unlock();
      left.forEach(entry -> entry.future.completeExceptionally(reason));
    }
  }
}
