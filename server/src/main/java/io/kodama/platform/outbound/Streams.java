package io.kodama.platform.outbound;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * How many requests are under way to one host. A new connection gets one, as it may bear no more
 * until somebody has signed in on it (Apple's does), and as twenty requests at once would open
 * twenty connections; each answer allows one more. Java's client does not tell how many a
 * connection bears, only that it was one too many; nor that it has closed an idle one, which it
 * does after half a minute. Thread-safe; blocks.
 */
final class Streams {

  private static final int MOST = 100;
  private static final long MOMENT_NANOS = Duration.ofMillis(5).toNanos();
  private static final long IDLE_NANOS = Duration.ofSeconds(25).toNanos();

  private final LongSupplier nanoClock;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition room = lock.newCondition();
  private int allowed = 1;
  private int open;
  private long leftNanos;

  /**
   * @param nanoClock {@link System#nanoTime}, or a test's
   */
  Streams(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Waits for its turn.
   *
   * @param deadlineNanos by the same clock
   * @throws IOException when there is no room in time
   */
  void enter(long deadlineNanos) throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      if (open == 0 && nanoClock.getAsLong() - leftNanos > IDLE_NANOS) {
        allowed = 1;
      }
      while (open >= allowed) {
        long left = deadlineNanos - nanoClock.getAsLong();
        if (left <= 0) {
          throw new IOException("too many requests are under way");
        }
        room.await(left, TimeUnit.NANOSECONDS);
      }
      open++;
    } finally {
      lock.unlock();
    }
  }

  /** One was answered: the connection bears what it bore, and perhaps one more. */
  void answered() {
    lock.lock();
    try {
      leave(Math.min(MOST, allowed + 1));
    } finally {
      lock.unlock();
    }
  }

  /**
   * One was not sent, as the connection bears no more than the others; or than one that has just
   * been answered and is being cleared away. Waits a moment.
   */
  void crowded() throws InterruptedException {
    lock.lock();
    try {
      leave(Math.max(1, open - 1));
      long left = MOMENT_NANOS;
      while (left > 0) {
        left = room.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /** One was given up; nothing follows from it for the connection. */
  void givenUp() {
    lock.lock();
    try {
      leave(allowed);
    } finally {
      lock.unlock();
    }
  }

  /** The connection was lost, or there was none. */
  void lost() {
    lock.lock();
    try {
      leave(1);
    } finally {
      lock.unlock();
    }
  }

  private void leave(int allowedNow) {
    open--;
    leftNanos = nanoClock.getAsLong();
    allowed = allowedNow;
    room.signalAll();
  }
}
