package io.kodama.platform.jobs;

import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * Measures a job's backlog, which decides whether the job polls or waits for a commit. Not
 * thread-safe.
 */
final class BacklogSampler {

  /** Counting a long queue is expensive, so a busy job reuses the result. */
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final Function<Instant, Backlog> query;
  private final InstantSource clock;
  private long busyUntilNanos = System.nanoTime();

  BacklogSampler(Function<Instant, Backlog> query, InstantSource clock) {
    this.query = query;
    this.clock = clock;
  }

  boolean hasWorkSoon(ScheduledJob job) {
    if (System.nanoTime() - busyUntilNanos >= 0) {
      Instant now = clock.instant();
      job.backlog = query.apply(now);
      if (!job.backlog.isDueBy(now.plus(ChangeSignal.LOOKAHEAD))) {
        return false;
      }
      busyUntilNanos = System.nanoTime() + MAX_AGE.toNanos();
    }
    return true;
  }

  void expire() {
    busyUntilNanos = System.nanoTime();
  }
}
