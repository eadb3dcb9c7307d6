package io.kodama.bench.transfer;

import java.util.concurrent.locks.LockSupport;

/** Limits the byte rate of one connection. Not thread-safe. */
final class Pace {

  private final double perSecond;
  private final long start = System.nanoTime();
  private long bytes;

  /**
   * @param perSecond bytes per second, or infinity for no limit
   */
  Pace(double perSecond) {
    this.perSecond = perSecond;
  }

  /**
   * Records transferred bytes and blocks while ahead of schedule. A connection that is behind may
   * catch up.
   */
  void moved(int count) {
    bytes += count;
    if (!Double.isInfinite(perSecond)) {
      long due = start + (long) (bytes / perSecond * 1e9);
      for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
    }
  }
}
