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
final class HostConcurrencyLimiter {

  private static final int MAX_LIMIT = 100;
  private static final long RETRY_DELAY_NANOS = Duration.ofMillis(5).toNanos();
  private static final long IDLE_NANOS = Duration.ofSeconds(25).toNanos();

  private final LongSupplier nanoClock;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition available = lock.newCondition();
  private int limit = 1;
  private int inFlight;
  private long lastReleaseNanos;

  /**
   * @param nanoClock {@link System#nanoTime}, or a test clock
   */
  HostConcurrencyLimiter(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Waits for a permit.
   *
   * @param deadlineNanos by the same clock
   * @throws IOException if no permit is available in time
   */
  void acquire(long deadlineNanos) throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      if (inFlight == 0 && nanoClock.getAsLong() - lastReleaseNanos > IDLE_NANOS) {
        limit = 1;
      }
      while (inFlight >= limit) {
        long left = deadlineNanos - nanoClock.getAsLong();
        if (left <= 0) {
          throw new IOException("too many requests are in progress");
        }
        available.await(left, TimeUnit.NANOSECONDS);
      }
      inFlight++;
    } finally {
      lock.unlock();
    }
  }

  /** Releases a permit after a response, and raises the limit by one. */
  void onResponse() {
    lock.lock();
    try {
      release(Math.min(MAX_LIMIT, limit + 1));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Releases the permit of a request that exceeded the stream limit, lowers the limit and waits
   * briefly. The excess may be a stream that has just completed and is still being cleaned up.
   */
  void onStreamLimitExceeded() throws InterruptedException {
    lock.lock();
    try {
      release(Math.max(1, inFlight - 1));
      long left = RETRY_DELAY_NANOS;
      while (left > 0) {
        left = available.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Releases the permit of an abandoned request without changing the limit. */
  void onAbandoned() {
    lock.lock();
    try {
      release(limit);
    } finally {
      lock.unlock();
    }
  }

  /** Releases a permit after a connection failure, and resets the limit. */
  void onConnectionLost() {
    lock.lock();
    try {
      release(1);
    } finally {
      lock.unlock();
    }
  }

  private void release(int newLimit) {
    inFlight--;
    lastReleaseNanos = nanoClock.getAsLong();
    limit = newLimit;
    available.signalAll();
  }
}
