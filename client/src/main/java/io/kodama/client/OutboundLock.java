package io.kodama.client;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The single lock that guards everything waiting to be written, and the connection status that
 * decides whether requests are accepted. Every update wakes the writer thread. Futures are never
 * completed, and the {@link OutboxStore} is never called, while the lock is held.
 */
final class OutboundLock {

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private boolean connected;
  private @Nullable KodamaException stopReason;

  /** Runs an action under the lock and wakes the writer. */
  void update(Runnable action) {
    lock.lock();
    try {
      action.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Runs an action under the lock, wakes the writer and returns the action's result. */
  <T> T updateAndGet(Supplier<T> action) {
    lock.lock();
    try {
      changed.signalAll();
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  /** Runs a query under the lock without waking the writer. */
  <T> T read(Supplier<T> query) {
    lock.lock();
    try {
      return query.get();
    } finally {
      lock.unlock();
    }
  }

  /** Acquires the lock for the writer, which may then call {@link #awaitUpdate}. */
  void lockInterruptibly() throws InterruptedException {
    lock.lockInterruptibly();
  }

  // The remaining methods require the lock.

  void unlock() {
    lock.unlock();
  }

  /** Releases the lock until the next update, a spurious wake-up or the timeout. */
  @SuppressWarnings("WaitNotInLoop") // the caller loops
  void awaitUpdate(long nanos) throws InterruptedException {
    changed.awaitNanos(nanos);
  }

  boolean isConnected() {
    return connected;
  }

  void setConnected(boolean nowConnected) {
    connected = nowConnected;
  }

  /** Returns why the client stopped, or null while it runs. */
  @Nullable KodamaException stopReason() {
    return stopReason;
  }

  void stop(KodamaException reason) {
    stopReason = reason;
  }
}
