package io.kodama.bench.transfer;

import java.util.concurrent.locks.LockSupport;

/** Limits the byte rate of one connection. Not thread-safe. */
final class BandwidthLimiter {

  private final double bytesPerSecond;
  private final long start = System.nanoTime();
  private long bytes;

  /**
   * @param bytesPerSecond bytes per second, or infinity for no limit
   */
  BandwidthLimiter(double bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  /**
   * Records transferred bytes and blocks while ahead of schedule. A connection that is behind may
   * catch up.
   */
  void throttle(int count) {
    bytes += count;
    if (!Double.isInfinite(bytesPerSecond)) {
      long due = start + (long) (bytes / bytesPerSecond * 1e9);
      for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
    }
  }
}
