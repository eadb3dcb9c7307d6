package io.kodama.feature.compliance;

import io.kodama.feature.compliance.RetentionStore.Overdue;
import io.kodama.model.RoomId;
import io.kodama.platform.runtime.PeriodicTask;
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
public final class Expiry implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofMinutes(1);

  /**
   * After a scan of all rooms finds nothing, the next waits this multiple of its duration, which
   * bounds the share of time spent scanning.
   */
  private static final int SHARE = 100;

  private static final int ROOMS = 1_000;

  private final RetentionStore store;
  private final IntSupplier serverDays;
  private final InstantSource clock;
  private final Duration breath;
  private final PeriodicTask working = new PeriodicTask("expiry", PERIOD, this::work);
  private final CountDownLatch closing = new CountDownLatch(1);
  private long nextLook = System.nanoTime();
  private volatile Instant oldest = Instant.MAX;

  /**
   * @param serverDays the retention period for rooms without a rule; 0 keeps messages forever
   */
  public Expiry(
      RetentionStore store, IntSupplier serverDays, InstantSource clock, Metrics metrics) {
    this(store, serverDays, clock, metrics, Duration.ofMillis(20));
  }

  Expiry(
      RetentionStore store,
      IntSupplier serverDays,
      InstantSource clock,
      Metrics metrics,
      Duration breath) {
    this.store = store;
    this.serverDays = serverDays;
    this.clock = clock;
    this.breath = breath;
    metrics.retention(this, expiry -> expiry.behind().toMillis() / 1e3);
  }

  public void start() {
    working.start();
  }

  /**
   * Returns how long the most overdue message has been due for deletion. Callable from any thread.
   */
  Duration behind() {
    Instant since = oldest;
    return since.equals(Instant.MAX) ? Duration.ZERO : Duration.between(since, clock.instant());
  }

  /** Runs until nothing is left to delete or another process takes over. */
  void work() {
    List<Overdue> overdue = look();
    while (!overdue.isEmpty() && expire(overdue)) {
      overdue = look();
    }
  }

  private List<Overdue> look() {
    if (System.nanoTime() - nextLook < 0) {
      return List.of();
    }
    long began = System.nanoTime();
    List<Overdue> overdue = store.overdue(serverDays.getAsInt(), clock.instant(), ROOMS);
    long ended = System.nanoTime();
    nextLook = ended + (overdue.isEmpty() ? SHARE * (ended - began) : 0);
    oldest = overdue.isEmpty() ? Instant.MAX : overdue.getFirst().since();
    return overdue;
  }

  /** Returns true if all these rooms are done, in which case there may be more. */
  private boolean expire(List<Overdue> overdue) {
    Queue<RoomId> waiting = new ArrayDeque<>(overdue.stream().map(Overdue::roomId).toList());
    while (!waiting.isEmpty()) {
      RoomId room = waiting.remove();
      switch (store.expire(room, serverDays.getAsInt(), clock.instant())) {
        case MORE -> waiting.add(room);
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
      return !closing.await(breath.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Stops after the current batch. */
  @Override
  public void close() {
    closing.countDown();
    working.close();
  }
}
