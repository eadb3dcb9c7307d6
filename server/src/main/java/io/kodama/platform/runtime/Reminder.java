package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Rate-limits a repeated warning: the first occurrence is logged, and then one per minute.
 * Thread-safe.
 */
public final class Reminder {

  private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier nanoClock;
  private final AtomicLong next;

  public Reminder() {
    this(System::nanoTime);
  }

  Reminder(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.next = new AtomicLong(nanoClock.getAsLong());
  }

  /** Returns true, to a single caller, if the warning should be logged now. */
  public boolean isDue() {
    long now = nanoClock.getAsLong();
    long due = next.get();
    return now - due >= 0 && next.compareAndSet(due, now + PAUSE_NANOS);
  }

  /** Resets the throttle after a success, so that the next failure is logged immediately. */
  public void reset() {
    next.set(nanoClock.getAsLong());
  }
}
