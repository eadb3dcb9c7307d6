package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Rate-limits a repeated warning: the first occurrence is logged, and then one per minute.
 * Thread-safe.
 */
public final class LogThrottle {

  private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier nanoClock;
  private final AtomicLong next;

  public LogThrottle() {
    this(System::nanoTime);
  }

  LogThrottle(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.next = new AtomicLong(nanoClock.getAsLong());
  }

  /** Returns true, to a single caller, if the warning should be logged now. */
  public boolean isDue() {
    long now = nanoClock.getAsLong();
    long due = next.get();
    return now - due >= 0 && next.compareAndSet(due, now + INTERVAL_NANOS);
  }

  /** Resets the throttle after a success, so that the next failure is logged immediately. */
  public void reset() {
    next.set(nanoClock.getAsLong());
  }
}
