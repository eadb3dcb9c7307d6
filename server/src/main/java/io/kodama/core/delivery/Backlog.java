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
 * Hints on their way to a receiver: a queue, bounded in bytes, and the thread that empties it. When
 * it is full, which takes a receiver that stands still, hints are dropped and the receiver is told
 * to reconcile once it has caught up. Any thread; never blocks.
 *
 * <p>{@link Receiver#onPossibleLoss} is called once for all losses noted before the call: when the
 * queue is empty, or after {@link #LOSS_PATIENCE} if it never is, and at most once in {@link
 * #LOSS_PAUSE}, as it costs the store a comparison of everything.
 */
public final class Backlog implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);
  private static final Duration LOSS_PATIENCE = Duration.ofSeconds(2);
  private static final Duration LOSS_PAUSE = Duration.ofSeconds(1);

  /** Something for the receiver to hear. */
  public interface Hint {

    /** Calls the receiver; on the backlog's thread. What it throws counts as a possible loss. */
    void tell(Receiver receiver);

    /** The backlog was closed before the receiver could be told. */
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

  /** Whether the receiver is being called. */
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

  /** Starts the thread. */
  public static Backlog start(Receiver receiver, long maxBytes, LongSupplier nanoTime) {
    Backlog backlog = new Backlog(receiver, maxBytes, nanoTime);
    Thread.ofPlatform().name("delivery").daemon().start(backlog::run);
    return backlog;
  }

  /**
   * Appends a hint.
   *
   * @param bytes about what it occupies
   * @return whether the receiver will be told; otherwise it will be told of a loss instead, or the
   *     backlog is closed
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
   * Tells the receiver at once, on the calling thread, if nothing waits and nobody else is telling
   * it something: for hints that take less time than waking another thread.
   *
   * @return false if nothing was done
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

  /** Whether it is more than half full. */
  public boolean isLong() {
    lock.lock();
    try {
      return queuedBytes > maxBytes / 2;
    } finally {
      lock.unlock();
    }
  }

  /** Notes that hints may have been lost up to now. */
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

  /** No call to the receiver begins after this; one may still be under way. Idempotent. */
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

  /** Waits for the next thing to tell; null when closed. */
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
