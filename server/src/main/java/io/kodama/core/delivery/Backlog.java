package io.kodama.core.delivery;

import io.kodama.core.delivery.DeliveryInbox.Receiver;
import io.kodama.platform.runtime.BackgroundJob;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of delivery hints for one receiver, bounded in bytes, with the thread that drains it. The
 * queue fills only if the receiver stalls. Hints are then dropped, and the receiver is notified to
 * reconcile once it has caught up. Thread-safe and non-blocking.
 *
 * <p>{@link Receiver#onPossibleLoss} is called once for all losses recorded before the call: when
 * the queue is empty, or after {@link #LOSS_PATIENCE} if it never is. It is called at most once per
 * {@link #LOSS_PAUSE}, because it causes a full comparison with the store.
 */
public final class Backlog implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);
  private static final Duration LOSS_PATIENCE = Duration.ofSeconds(2);
  private static final Duration LOSS_PAUSE = Duration.ofSeconds(1);

  /** A pending call to the receiver. */
  public interface Hint {

    /** Calls the receiver on the queue's thread. An exception counts as a possible loss. */
    void tell(Receiver receiver);

    /** Called if the queue was closed before the hint was delivered. */
    default void dropped() {}
  }

  private record Waiting(Hint hint, long bytes) {}

  private final BackgroundJob job = new BackgroundJob("delivery");
  private final Receiver receiver;
  private final long maxBytes;
  private final LongSupplier nanoTime;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<Waiting> queue = new ArrayDeque<>();
  private long queuedBytes;

  /** Whether a call to the receiver is in progress. */
  private boolean telling;

  private boolean lossOwed;
  private long lossSinceNanos;
  private long lossToldNanos;
  private boolean closed;

  private Backlog(Receiver receiver, long maxBytes, LongSupplier nanoTime) {
    this.receiver = receiver;
    this.maxBytes = maxBytes;
    this.nanoTime = nanoTime;
    this.lossToldNanos = nanoTime.getAsLong() - LOSS_PAUSE.toNanos();
  }

  /** Creates a queue and starts its thread. */
  public static Backlog start(Receiver receiver, long maxBytes, LongSupplier nanoTime) {
    Backlog backlog = new Backlog(receiver, maxBytes, nanoTime);
    Thread.ofPlatform().name("delivery").daemon().start(backlog::run);
    return backlog;
  }

  /**
   * Appends a hint.
   *
   * @param bytes its approximate size
   * @return true if it will be delivered; false if a loss will be reported instead or the queue is
   *     closed
   */
  public boolean offer(Hint hint, long bytes) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      if (queuedBytes + bytes > maxBytes && !queue.isEmpty()) {
        owe();
        return false;
      }
      queue.add(new Waiting(hint, bytes));
      queuedBytes += bytes;
      changed.signal();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Delivers a hint on the calling thread if the queue is empty and no other call is in progress.
   * Intended for hints that are cheaper than waking another thread.
   *
   * @return false if the hint was not delivered
   */
  public boolean tellIfIdle(Hint hint) {
    lock.lock();
    try {
      if (closed || telling || lossOwed || !queue.isEmpty()) {
        return false;
      }
      telling = true;
    } finally {
      lock.unlock();
    }
    tell(hint);
    told();
    return true;
  }

  /** Returns whether the queue is more than half full. */
  public boolean isLong() {
    lock.lock();
    try {
      return queuedBytes > maxBytes / 2;
    } finally {
      lock.unlock();
    }
  }

  /** Records that hints may have been lost up to now. */
  public void lost() {
    lock.lock();
    try {
      owe();
    } finally {
      lock.unlock();
    }
  }

  private void owe() {
    if (!lossOwed) {
      lossOwed = true;
      lossSinceNanos = nanoTime.getAsLong();
      changed.signal();
    }
  }

  /** No call to the receiver starts after this, but one may still be in progress. Idempotent. */
  @Override
  public void close() {
    Deque<Waiting> left;
    lock.lock();
    try {
      closed = true;
      left = new ArrayDeque<>(queue);
      queue.clear();
      changed.signal();
    } finally {
      lock.unlock();
    }
    left.forEach(waiting -> waiting.hint().dropped());
  }

  private void run() {
    Hint next;
    while ((next = next()) != null) {
      tell(next);
      told();
    }
  }

  private void tell(Hint hint) {
    try {
      hint.tell(receiver);
    } catch (RuntimeException | Error e) {
      job.failed(e);
      lost();
    }
  }

  private void told() {
    lock.lock();
    try {
      telling = false;
      if (lossOwed || !queue.isEmpty()) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the next hint. Returns null when closed. */
  private @Nullable Hint next() {
    lock.lock();
    try {
      while (!closed) {
        if (telling) {
          changed.await();
          continue;
        }
        long now = nanoTime.getAsLong();
        long pause = LOSS_PAUSE.toNanos() - (now - lossToldNanos);
        if (lossOwed && pause <= 0 && (queue.isEmpty() || isOverdue(now))) {
          lossOwed = false;
          lossToldNanos = now;
          telling = true;
          return Receiver::onPossibleLoss;
        }
        Waiting waiting = queue.poll();
        if (waiting != null) {
          queuedBytes -= waiting.bytes();
          telling = true;
          return waiting.hint();
        }
        if (lossOwed) {
          changed.awaitNanos(pause);
        } else {
          changed.await();
        }
      }
    } catch (InterruptedException e) {
      LOG.atWarn().log("delivery was interrupted and ends");
    } finally {
      lock.unlock();
    }
    return null;
  }

  private boolean isOverdue(long now) {
    return now - lossSinceNanos > LOSS_PATIENCE.toNanos();
  }
}
