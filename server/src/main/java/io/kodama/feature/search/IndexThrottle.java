package io.kodama.feature.search;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Throttles background work while the machine is busy. The load is measured while the worker
 * pauses, so that its own work and the database work that it causes are not counted. Not
 * thread-safe.
 */
final class IndexThrottle {

  /** The CPU load of all cores above which the worker would delay other work. */
  private static final double BUSY_LOAD = 0.5;

  /**
   * While busy, the worker runs for one part in this many of the time: when its work is
   * prioritized, and otherwise.
   */
  private static final int PRIORITY_SLOWDOWN = 5;

  private static final int BACKGROUND_SLOWDOWN = 100;

  /** The longest pause, however long the work took: when it is prioritized, and otherwise. */
  static final Duration MAX_PRIORITY_PAUSE = Duration.ofSeconds(1);

  static final Duration MAX_BACKGROUND_PAUSE = Duration.ofSeconds(10);

  private static final Duration MEASUREMENT_INTERVAL = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final DoubleSupplier load;
  private final LongSupplier nanoTime;
  private final LongConsumer parkNanos;
  private long nextMeasurementNanos;
  private volatile boolean busy;

  /**
   * @param load returns the CPU load of all cores since the previous call, from 0 to 1
   */
  IndexThrottle(DoubleSupplier load, LongSupplier nanoTime, LongConsumer parkNanos) {
    this.load = load;
    this.nanoTime = nanoTime;
    this.parkNanos = parkNanos;
    this.nextMeasurementNanos = nanoTime.getAsLong();
  }

  static IndexThrottle forSystemLoad() {
    // Otherwise, the load of other tests would make a test wait for seconds.
    if (Boolean.getBoolean("kodama.test.unthrottled-index")) {
      return new IndexThrottle(() -> 0, System::nanoTime, LockSupport::parkNanos);
    }
    DoubleSupplier load =
        ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean machine
            ? machine::getCpuLoad
            : () -> 0;
    return new IndexThrottle(load, System::nanoTime, LockSupport::parkNanos);
  }

  /** Returns whether the machine is busy and work is throttled. Thread-safe. */
  boolean isBusy() {
    return busy;
  }

  /**
   * Pauses after a unit of work.
   *
   * @param workNanos how long the work took
   * @param isPrioritized whether the work is currently prioritized
   */
  void pauseAfterWork(long workNanos, BooleanSupplier isPrioritized) {
    long startNanos = nanoTime.getAsLong();
    // Reading the load parses several files, which costs as much as indexing a small batch.
    boolean isMeasuring = startNanos - nextMeasurementNanos >= 0;
    if (!busy && !isMeasuring) {
      return;
    }
    if (isMeasuring) {
      var _ = load.getAsDouble(); // starts the measurement
    }
    long pausedNanos;
    do {
      parkNanos.accept(PAUSE.toNanos());
      pausedNanos = nanoTime.getAsLong() - startNanos;
    } while (busy && pausedNanos < pauseNanos(workNanos, isPrioritized.getAsBoolean()));
    if (isMeasuring) {
      busy = load.getAsDouble() > BUSY_LOAD;
      nextMeasurementNanos = nanoTime.getAsLong() + MEASUREMENT_INTERVAL.toNanos();
    }
  }

  private static long pauseNanos(long workNanos, boolean isPrioritized) {
    return isPrioritized
        ? Math.min(workNanos * (PRIORITY_SLOWDOWN - 1), MAX_PRIORITY_PAUSE.toNanos())
        : Math.min(workNanos * (BACKGROUND_SLOWDOWN - 1), MAX_BACKGROUND_PAUSE.toNanos());
  }
}
