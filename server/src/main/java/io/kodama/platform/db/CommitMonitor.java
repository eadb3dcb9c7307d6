package io.kodama.platform.db;

import io.kodama.platform.runtime.ChangeSignal;
import io.kodama.platform.runtime.PeriodicTask;
import java.time.Duration;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects the commits of all processes with one query, so that idle jobs need not poll their own
 * tables. PostgreSQL's snapshot changes whenever a writing transaction ends. Unlike {@code NOTIFY},
 * this costs writers nothing, and no writer can omit it.
 *
 * <p>While the query fails or hangs, every interval counts as a change. The jobs then poll, and
 * report the outage themselves.
 */
final class CommitMonitor implements AutoCloseable {

  static final Duration INTERVAL = Duration.ofMillis(200);

  private final Supplier<String> snapshots;
  private final ChangeSignal commits = new ChangeSignal();
  private final Duration interval;
  private final PeriodicTask task;
  private final AtomicBoolean started = new AtomicBoolean();
  private @Nullable String snapshot;

  CommitMonitor(Supplier<String> snapshots, Duration interval) {
    this.snapshots = snapshots;
    this.interval = interval;
    this.task = new PeriodicTask("commit-monitor", interval, this::poll);
  }

  ChangeSignal commits() {
    return commits;
  }

  /** Idempotent and thread-safe. */
  void start() {
    if (started.compareAndSet(false, true)) {
      task.start();
    }
  }

  /** Must not be called concurrently. */
  void poll() {
    String previous = snapshot;
    snapshot = null;
    long millis = interval.toMillis();
    Future<?> whileHanging =
        ForkJoinPool.commonPool()
            .scheduleWithFixedDelay(commits::signal, millis, millis, TimeUnit.MILLISECONDS);
    try {
      snapshot = snapshots.get();
    } finally {
      whileHanging.cancel(false);
      if (previous == null || !previous.equals(snapshot)) {
        commits.signal();
      }
    }
  }

  @Override
  public void close() {
    task.close();
  }
}
