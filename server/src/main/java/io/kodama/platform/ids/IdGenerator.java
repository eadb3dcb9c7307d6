package io.kodama.platform.ids;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Generates positive, unique, time-ordered ids: 41 bits of milliseconds since 2026-01-01T00:00Z, 10
 * bits of node number and 12 bits of counter, which lasts until 2095. Thread-safe and lock-free;
 * blocks only when {@link NodeNumber#current} does.
 *
 * <p>If the clock jumps back, ids continue from the last millisecond used. More than 4,096 ids in
 * one millisecond borrow from the next.
 *
 * <p>The lease on the node number is checked before and after reading the clock. A process that
 * pauses in between and loses its number discards the timestamp and retries. A process that pauses
 * after the second check may use the id whenever it resumes.
 */
public final class IdGenerator implements LongSupplier {

  private static final long EPOCH_MILLIS = 1_767_225_600_000L;
  private static final int COUNTER_BITS = 12;
  private static final int NODE_BITS = 10;

  private final NodeNumber node;
  private final InstantSource clock;

  /**
   * The milliseconds and counter of the last id, packed so that one compare-and-set advances both.
   */
  private final AtomicLong last = new AtomicLong();

  public IdGenerator(NodeNumber node, InstantSource clock) {
    this.node = node;
    this.clock = clock;
  }

  /**
   * Returns a new id.
   *
   * @throws IllegalStateException if no node number is available, see {@link NodeNumber#current}
   */
  @Override
  public long getAsLong() {
    while (true) {
      NodeNumber.Lease lease = node.current();
      long tick = nextTick();
      if (lease.isHeld()) {
        return id(tick, lease.number());
      }
    }
  }

  private long nextTick() {
    long now = Math.max(1, clock.millis() - EPOCH_MILLIS) << COUNTER_BITS;
    return last.updateAndGet(previous -> Math.max(previous + 1, now));
  }

  /** Returns when an ID was generated. */
  public static Instant timeOf(long id) {
    return Instant.ofEpochMilli(EPOCH_MILLIS + (id >>> (NODE_BITS + COUNTER_BITS)));
  }

  private static long id(long tick, int number) {
    long millis = tick >>> COUNTER_BITS;
    long counter = tick & ((1 << COUNTER_BITS) - 1);
    return millis << (NODE_BITS + COUNTER_BITS) | (long) number << COUNTER_BITS | counter;
  }
}
