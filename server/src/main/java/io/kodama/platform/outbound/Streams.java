package io.kodama.platform.outbound;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * An adaptive limit on concurrent requests to one host. A new connection starts with one request,
 * because it may allow no more until a request has authenticated (as APNs does), and because twenty
 * simultaneous requests would open twenty connections. Each response raises the limit by one. The
 * JDK client reports only that a connection's stream limit was exceeded, not its value. Nor does it
 * report closing an idle connection, which it does after 30 seconds. Thread-safe; blocks.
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
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  Streams(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Waits for a permit.
   *
   * @param deadlineNanos by the same clock
   * @throws IOException if no permit is available in time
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

  /** Releases a permit after a response, and raises the limit by one. */
  void answered() {
    lock.lock();
    try {
      leave(Math.min(MOST, allowed + 1));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Releases the permit of a request that exceeded the stream limit, lowers the limit and waits
   * briefly. The excess may be a stream that has just completed and is still being cleaned up.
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

  /** Releases the permit of an abandoned request without changing the limit. */
  void givenUp() {
    lock.lock();
    try {
      leave(allowed);
    } finally {
      lock.unlock();
    }
  }

  /** Releases a permit after a connection failure, and resets the limit. */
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
