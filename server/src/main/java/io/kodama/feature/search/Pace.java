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
 * Has somebody who can wait work while others leave room on the machine. What others need is seen
 * while the worker pauses, so that its own work, and the database's for it, do not count. One
 * thread.
 */
final class Pace {

  /** Of all cores: from here on others would wait for the worker. */
  private static final double BUSY = 0.5;

  /**
   * Then it takes one part in so many of the time: while somebody wants its work, and otherwise.
   */
  private static final int WANTED = 5;

  private static final int UNWANTED = 100;

  private static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final DoubleSupplier load;
  private final LongSupplier nanoTime;
  private final LongConsumer parkNanos;
  private long nextLook;
  private volatile boolean busy;

  /**
   * @param load of all cores since it was last asked for, 0 to 1
   */
  Pace(DoubleSupplier load, LongSupplier nanoTime, LongConsumer parkNanos) {
    this.load = load;
    this.nanoTime = nanoTime;
    this.parkNanos = parkNanos;
    this.nextLook = nanoTime.getAsLong();
  }

  static Pace ofMachine() {
    DoubleSupplier load =
        ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean machine
            ? machine::getCpuLoad
            : () -> 0;
    return new Pace(load, System::nanoTime, LockSupport::parkNanos);
  }

  /** Whether others need the machine, so that work waits. Any thread. */
  boolean isBusy() {
    return busy;
  }

  /**
   * Rests after some work.
   *
   * @param nanos that it took
   * @param wanted whether somebody waits for more of it
   */
  void rest(long nanos, BooleanSupplier wanted) {
    long began = nanoTime.getAsLong();
    if (!busy && began - nextLook < 0) {
      return;
    }
    var _ = load.getAsDouble(); // from here on
    long rested;
    do {
      parkNanos.accept(PAUSE.toNanos());
      rested = nanoTime.getAsLong() - began;
    } while (busy && rested < nanos * ((wanted.getAsBoolean() ? WANTED : UNWANTED) - 1));
    busy = load.getAsDouble() > BUSY;
    nextLook = nanoTime.getAsLong() + PERIOD.toNanos();
  }
}
