package io.kodama.platform.db;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Measures replication lag as the time since the primary was at the standby's current position. It
 * works from periodic samples of both WAL positions, so it needs neither database's clock and keeps
 * growing while the standby is down. Thread-safe.
 */
final class StandbyLag {

  /**
   * One hour at one sample per second. A standby that is further behind has lagged for at least an
   * hour.
   */
  private static final int MAX_SAMPLES = 3_600;

  private record Sample(long position, long nanos) {}

  private final Deque<Sample> pendingSamples = new ArrayDeque<>();
  private final LongSupplier nanoTime;
  private long replayed;
  private boolean seen;

  StandbyLag(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records the primary's WAL position. */
  synchronized void recordPrimaryPosition(long position) {
    Sample last = pendingSamples.peekLast();
    long known = last == null ? replayed : last.position();
    if (pendingSamples.size() < MAX_SAMPLES && position > known) {
      pendingSamples.add(new Sample(position, nanoTime.getAsLong()));
    }
  }

  /** Records the standby's replayed position. */
  synchronized void recordReplayedPosition(long position) {
    replayed = position;
    seen = true;
    while (!pendingSamples.isEmpty() && pendingSamples.getFirst().position() <= position) {
      pendingSamples.removeFirst();
    }
  }

  /**
   * Returns the lag: 0 if the standby has reached all samples of the primary, or NaN until a
   * standby has been seen.
   */
  synchronized double seconds() {
    if (!seen) {
      return Double.NaN;
    }
    return pendingSamples.isEmpty()
        ? 0
        : (nanoTime.getAsLong() - pendingSamples.getFirst().nanos()) / 1e9;
  }
}
