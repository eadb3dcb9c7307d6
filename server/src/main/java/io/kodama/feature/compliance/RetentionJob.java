package io.kodama.feature.compliance;

import io.kodama.feature.compliance.RetentionStore.OverdueRoom;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Deletes messages whose retention period has ended. Rooms are processed round-robin, so a room
 * with a million expired messages delays no other, and a pause between batches leaves the disk to
 * writers. Runs on a dedicated virtual thread.
 */
final class RetentionJob implements AutoCloseable {

  private static final Meter.Gauge LAG =
      new Meter.Gauge(
          "kodama.retention.behind.seconds",
          "Seconds since the oldest expired message was due for deletion");

  private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

  /**
   * After a scan of all rooms finds nothing, the next waits this multiple of its duration, which
   * bounds the share of time spent scanning.
   */
  private static final int SCAN_PAUSE_RATIO = 100;

  private static final int ROOM_BATCH_SIZE = 1_000;

  private final RetentionStore store;
  private final IntSupplier serverDays;
  private final InstantSource clock;
  private final Duration batchPause;
  private final PeriodicTask task = new PeriodicTask("expiry", POLL_INTERVAL, this::runOnce);
  private final CountDownLatch closing = new CountDownLatch(1);
  private long nextScanNanos = System.nanoTime();
  private volatile Instant oldest = Instant.MAX;

  /**
   * @param serverDays the retention period for rooms without a rule; 0 keeps messages forever
   */
  RetentionJob(RetentionStore store, IntSupplier serverDays, InstantSource clock, Metrics metrics) {
    this(store, serverDays, clock, metrics, Duration.ofMillis(20));
  }

  RetentionJob(
      RetentionStore store,
      IntSupplier serverDays,
      InstantSource clock,
      Metrics metrics,
      Duration batchPause) {
    this.store = store;
    this.serverDays = serverDays;
    this.clock = clock;
    this.batchPause = batchPause;
    metrics.register(LAG, () -> lag().toMillis() / 1e3);
  }

  void start() {
    task.start();
  }

  /**
   * Returns how long the most overdue message has been due for deletion. Callable from any thread.
   */
  Duration lag() {
    Instant since = oldest;
    return since.equals(Instant.MAX) ? Duration.ZERO : Duration.between(since, clock.instant());
  }

  /** Runs until nothing is left to delete or another process takes over. */
  void runOnce() {
    List<OverdueRoom> overdue = findOverdue();
    while (!overdue.isEmpty() && expire(overdue)) {
      overdue = findOverdue();
    }
  }

  private List<OverdueRoom> findOverdue() {
    if (System.nanoTime() - nextScanNanos < 0) {
      return List.of();
    }
    long startNanos = System.nanoTime();
    List<OverdueRoom> overdue =
        store.listOverdue(serverDays.getAsInt(), clock.instant(), ROOM_BATCH_SIZE);
    long endNanos = System.nanoTime();
    nextScanNanos = endNanos + (overdue.isEmpty() ? SCAN_PAUSE_RATIO * (endNanos - startNanos) : 0);
    oldest = overdue.isEmpty() ? Instant.MAX : overdue.getFirst().since();
    return overdue;
  }

  /** Returns true if all these rooms are done, in which case there may be more. */
  private boolean expire(List<OverdueRoom> overdue) {
    Queue<RoomId> pending = new ArrayDeque<>(overdue.stream().map(OverdueRoom::roomId).toList());
    while (!pending.isEmpty()) {
      RoomId room = pending.remove();
      switch (store.expire(room, serverDays.getAsInt(), clock.instant())) {
        case MORE -> pending.add(room);
        case DONE -> {}
        case TAKEN -> {
          return false;
        }
      }
      if (!pause()) {
        return false;
      }
    }
    return true;
  }

  /** Returns false if this task has been closed. */
  private boolean pause() {
    try {
      return !closing.await(batchPause.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Stops after the current batch. */
  @Override
  public void close() {
    closing.countDown();
    task.close();
  }
}
