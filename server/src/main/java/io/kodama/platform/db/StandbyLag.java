package io.kodama.platform.db;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * How long ago the primary was where its standby is now. It is told now and then how much the one
 * has written and the other replayed, and so needs no clock of theirs, and goes on growing while
 * the standby is away. Thread-safe.
 */
final class StandbyLag {

  /** An hour of looks a second; who lags more has lagged for an hour at least. */
  private static final int MAX_LOOKS = 3_600;

  private record Look(long position, long nanos) {}

  private final Deque<Look> ahead = new ArrayDeque<>();
  private final LongSupplier nanoTime;
  private long replayed;
  private boolean seen;

  StandbyLag(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** The primary's log reaches this far. */
  synchronized void wrote(long position) {
    Look last = ahead.peekLast();
    long known = last == null ? replayed : last.position();
    if (ahead.size() < MAX_LOOKS && position > known) {
      ahead.add(new Look(position, nanoTime.getAsLong()));
    }
  }

  /** The standby has all up to here. */
  synchronized void replayed(long position) {
    replayed = position;
    seen = true;
    while (!ahead.isEmpty() && ahead.getFirst().position() <= position) {
      ahead.removeFirst();
    }
  }

  /**
   * Zero while it has everything that was seen of the primary; no number until there was a standby.
   */
  synchronized double seconds() {
    if (!seen) {
      return Double.NaN;
    }
    return ahead.isEmpty() ? 0 : (nanoTime.getAsLong() - ahead.getFirst().nanos()) / 1e9;
  }
}
