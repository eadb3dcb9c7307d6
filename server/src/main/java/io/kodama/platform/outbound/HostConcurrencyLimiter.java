package io.kodama.platform.outbound;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An adaptive limit on concurrent requests to one host. Thread-safe; blocks.
 *
 * <p>A new connection must start with one request. APNs allows no more until a request has
 * authenticated, and a server may close the connection on excess streams. Twenty simultaneous
 * requests would also open twenty connections.
 *
 * <p>The JDK client reports neither a GOAWAY nor the closing of an idle connection. The limit
 * therefore returns to one whenever no request is in flight or waiting, and each response raises it
 * by one. The client also reports only that a stream limit was exceeded, not its value.
 */
final class HostConcurrencyLimiter {

  private static final int MAX_LIMIT = 100;
  private static final long RETRY_DELAY_NANOS = Duration.ofMillis(5).toNanos();

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition available = lock.newCondition();
  private int limit = 1;
  private int inFlight;
  private int waiting;

  /**
   * Waits for a permit.
   *
   * @param deadlineNanos by {@link System#nanoTime}
   * @throws IOException if no permit is available in time
   */
  void acquire(long deadlineNanos) throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      if (inFlight == 0 && waiting == 0) {
        limit = 1;
      }
      waiting++;
      while (inFlight >= limit) {
        long left = deadlineNanos - System.nanoTime();
        if (left <= 0) {
          throw new IOException("too many requests are in progress");
        }
        available.await(left, TimeUnit.NANOSECONDS);
      }
      inFlight++;
    } finally {
      waiting--;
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
    limit = newLimit;
    available.signalAll();
  }
}
