package io.kodama.core.gateway.rooms;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Spreads the socket writes of a frame that is not urgent over up to three seconds. Writing to
 * thousands of sockets at once would block the event loop for a tenth of a second. Confined to one
 * event loop.
 *
 * @param <C> the type of a connection
 */
final class PacedFlusher<C> {
  static final Duration INTERVAL = Duration.ofMillis(10);

  /** The number of rounds within which a connection is flushed. */
  static final int MAX_ROUNDS = 300;

  static final int MIN_ROUND_SIZE = 16;

  private final Consumer<C> flush;
  private final BiConsumer<Duration, Runnable> scheduler;
  private final SequencedSet<C> waiting = new LinkedHashSet<>();

  /** The number of connections per round, or 0 if no round is scheduled. */
  private int roundSize;

  /**
   * @param scheduler runs a task on the event loop after a delay
   */
  PacedFlusher(Consumer<C> flush, BiConsumer<Duration, Runnable> scheduler) {
    this.flush = flush;
    this.scheduler = scheduler;
  }

  /** Schedules a flush. A connection that is already waiting keeps its turn. */
  void add(C connection) {
    waiting.add(connection);
    if (roundSize == 0) {
      scheduler.accept(INTERVAL, this::runRound);
    }
    int required = Math.max(MIN_ROUND_SIZE, Math.ceilDiv(waiting.size(), MAX_ROUNDS));
    roundSize = Math.max(roundSize, required);
  }

  private void runRound() {
    try {
      for (int i = 0; i < roundSize && !waiting.isEmpty(); i++) {
        flush.accept(waiting.removeFirst());
      }
    } finally {
      if (waiting.isEmpty()) {
        roundSize = 0;
      } else {
        scheduler.accept(INTERVAL, this::runRound);
      }
    }
  }
}
