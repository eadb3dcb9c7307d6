package io.kodama.feature.compliance;

import io.kodama.feature.compliance.RetentionStore.OverdueRoom;
import io.kodama.model.RoomId;
import io.kodama.model.i18n.TextKey;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Deletes messages whose retention period has ended. Rooms are processed round-robin, so a room
 * with a million expired messages delays no other.
 */
final class RetentionJob {

  private static final Meter.Gauge LAG =
      new Meter.Gauge(
          "kodama.retention.behind.seconds",
          "Seconds since the oldest expired message was due for deletion");

  static final Job JOB =
      Job.of("message-retention", Duration.ofMinutes(1))
          .formerly("expiry")
          .skipping(TextKey.SKIPPED_RETENTION);

  /**
   * After a scan of all rooms finds nothing, the next waits this multiple of its duration, which
   * bounds the share of time spent scanning.
   */
  private static final int SCAN_PAUSE_RATIO = 100;

  private static final int ROOM_BATCH_SIZE = 1_000;

  private final RetentionStore store;
  private final IntSupplier serverDays;
  private final ItemGuard guard;
  private final InstantSource clock;
  private final Queue<RoomId> pending = new ArrayDeque<>();
  private Instant nextScan = Instant.MIN;
  private volatile Instant oldest = Instant.MAX;

  /**
   * @param serverDays the retention period for rooms without a rule; 0 keeps messages forever
   */
  RetentionJob(
      RetentionStore store,
      IntSupplier serverDays,
      ItemGuard guard,
      InstantSource clock,
      Metrics metrics) {

    this.store = store;
    this.serverDays = serverDays;
    this.guard = guard;
    this.clock = clock;

    metrics.register(LAG, () -> lag().toMillis() / 1e3);
  }

  /**
   * Returns how long the most overdue message has been due for deletion. Callable from any thread.
   */
  Duration lag() {
    Instant since = oldest;
    return since.equals(Instant.MAX) ? Duration.ZERO : Duration.between(since, clock.instant());
  }

  /** Deletes one batch. Returns false if nothing is left or another process has taken over. */
  boolean runBatch() {
    if (pending.isEmpty()) {
      findOverdue().forEach(room -> pending.add(room.roomId()));
    }
    RoomId room = pending.poll();
    if (room == null) {
      return false;
    }
    AtomicBoolean isMoreDue = new AtomicBoolean(!pending.isEmpty()); // a skipped room stays overdue
    guard.runOne("room " + room, () -> isMoreDue.set(expire(room)), () -> {});
    return isMoreDue.get();
  }

  private boolean expire(RoomId room) {
    switch (store.expire(room, serverDays.getAsInt(), clock.instant())) {
      case MORE -> pending.add(room);
      case DONE -> {}
      case TAKEN -> {
        pending.clear();
        return false;
      }
    }
    return true;
  }

  private List<OverdueRoom> findOverdue() {
    if (clock.instant().isBefore(nextScan)) {
      return List.of();
    }
    long startNanos = System.nanoTime();
    List<OverdueRoom> overdue =
        store.listOverdue(serverDays.getAsInt(), clock.instant(), ROOM_BATCH_SIZE);
    long pauseNanos = SCAN_PAUSE_RATIO * (System.nanoTime() - startNanos);
    nextScan = overdue.isEmpty() ? clock.instant().plusNanos(pauseNanos) : Instant.MIN;
    oldest = overdue.isEmpty() ? Instant.MAX : overdue.getFirst().since();
    return overdue;
  }
}
