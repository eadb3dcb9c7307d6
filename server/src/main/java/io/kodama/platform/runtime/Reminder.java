package io.kodama.platform.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Whether it is time to say again that something still does not work: the first time, and then once
 * a minute, however often it is tried. Thread-safe.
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

  /** True for one caller at a time; it is expected to say so. */
  public boolean isDue() {
    long now = nanoClock.getAsLong();
    long due = next.get();
    return now - due >= 0 && next.compareAndSet(due, now + PAUSE_NANOS);
  }

  /** It works: the next failure is told at once. */
  public void reset() {
    next.set(nanoClock.getAsLong());
  }
}
