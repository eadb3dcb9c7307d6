package io.kodama.core.gateway.live;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Delivers live events on one event loop, in rounds. A round writes the events received since the
 * previous round to all subscribers, then flushes the sockets in slices so that messages can be
 * interleaved. The pause between rounds equals the duration of the previous round, so a busier loop
 * batches more events per socket write. While messages are flowing, a round also pauses after each
 * slice to leave them CPU time, which extends the round by at most 50 ms. Confined to the loop,
 * except for {@link #execute}.
 */
final class LiveEventScheduler {

  private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * An event loop runs tasks, including those they submit, for up to a second before it polls its
   * sockets and timers. A task with any delay, however short, runs after that poll.
   */
  private static final long NEXT_TURN_NANOS = 1;

  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Prevents busy polling of rooms that have exhausted their budget. */
  private static final long MIN_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** Leaves seven eighths of a loop's time to messages, unless events would wait too long. */
  private static final int YIELD_RATIO = 7;

  /** Messages count as flowing if the last one was written within this time. */
  private static final long MESSAGE_ACTIVITY_WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final EventLoop loop;
  private final LongSupplier lastOtherWrite;
  private final LongConsumer delivered;
  private final LongSupplier nanoTime;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final Runnable taskRunner = this::runTasks;
  private final Runnable roundRunner = this::runRound;
  private final AtomicBoolean tasksScheduled = new AtomicBoolean();
  private final Queue<LiveFanout> pendingFanouts = new ArrayDeque<>();
  private List<LiveEventWriter> unflushed = new ArrayList<>();
  private List<LiveEventWriter> flushing = new ArrayList<>();
  private int flushed;

  /** Whether a round is running or scheduled. */
  private boolean inRound;

  private long roundNanos;
  private long nextRoundNanos;

  /**
   * @param lastOtherWrite returns the {@link System#nanoTime} at which the loop last wrote anything
   *     other than events
   * @param delivered receives the number of copies written
   */
  LiveEventScheduler(EventLoop loop, LongSupplier lastOtherWrite, LongConsumer delivered) {
    this(loop, lastOtherWrite, delivered, System::nanoTime);
  }

  LiveEventScheduler(
      EventLoop loop, LongSupplier lastOtherWrite, LongConsumer delivered, LongSupplier nanoTime) {
    this.loop = loop;
    this.lastOtherWrite = lastOtherWrite;
    this.delivered = delivered;
    this.nanoTime = nanoTime;
    this.nextRoundNanos = nanoTime.getAsLong();
  }

  /** Runs a task on the loop, in submission order. Callable from any thread. */
  void execute(Runnable task) {
    tasks.add(task);
    if (tasksScheduled.compareAndSet(false, true)) {
      schedule(taskRunner, 0);
    }
  }

  /** Schedules delivery of the pending events. */
  void markPending(LiveFanout fanout) {
    if (fanout.setScheduled(true)) {
      pendingFanouts.add(fanout);
    }
    scheduleRound();
  }

  void flushSoon(LiveEventWriter viewer) {
    unflushed.add(viewer);
    scheduleRound();
  }

  private void runTasks() {
    tasksScheduled.set(false);
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  private void scheduleRound() {
    if (!inRound) {
      inRound = true;
      schedule(roundRunner, nextRoundNanos - nanoTime.getAsLong());
    }
  }

  private void runRound() {
    long now = nanoTime.getAsLong();
    roundNanos = 0;
    if (!pendingFanouts.isEmpty()) {
      long copies = 0;
      for (int left = pendingFanouts.size(); left > 0; left--) {
        LiveFanout fanout = pendingFanouts.remove();
        fanout.setScheduled(false);
        copies += fanout.deliver(now);
        if (fanout.hasPending()) {
          markPending(fanout); // the rest is delivered in the next round
        }
      }
      delivered.accept(copies);
    }
    List<LiveEventWriter> next = unflushed;
    unflushed = flushing;
    flushing = next;
    flushed = 0;
    flush(now);
  }

  private void flush(long startNanos) {
    int first = flushed;
    long now = startNanos;
    while (flushed < flushing.size()) {
      flushing.get(flushed++).flush();
      if (flushed % 16 == 0) {
        now = nanoTime.getAsLong();
        if (now - startNanos > SLICE_NANOS) {
          roundNanos += now - startNanos;
          long pause = yieldNanos(now - startNanos, flushed - first, now);
          schedule(() -> flush(nanoTime.getAsLong()), Math.max(NEXT_TURN_NANOS, pause));
          return;
        }
      }
    }
    now = nanoTime.getAsLong();
    long yieldPause = yieldNanos(now - startNanos, flushed - first, now);
    flushing.clear();
    roundNanos += now - startNanos;
    boolean hasMore = !pendingFanouts.isEmpty() || !unflushed.isEmpty();
    nextRoundNanos = now + Math.max(yieldPause, pauseNanos(roundNanos, hasMore));
    inRound = false;
    if (hasMore) {
      scheduleRound();
    }
  }

  /**
   * Returns the pause after flushing a slice of sockets, capped at the slice's share of the maximum
   * pause.
   */
  private long yieldNanos(long elapsedNanos, int sockets, long now) {
    if (now - lastOtherWrite.getAsLong() >= MESSAGE_ACTIVITY_WINDOW_NANOS) {
      return 0;
    }
    long share = MAX_PAUSE_NANOS * sockets / Math.max(1, flushing.size());
    return Math.min(YIELD_RATIO * elapsedNanos, share);
  }

  /**
   * Returns the pause between rounds. If nothing arrived during a long round, an equally long pause
   * would batch nothing either.
   */
  private static long pauseNanos(long elapsedNanos, boolean hasMore) {
    long maxPause = hasMore ? MAX_PAUSE_NANOS : MAX_PAUSE_NANOS - elapsedNanos;
    return Math.max(MIN_PAUSE_NANOS, Math.min(elapsedNanos, maxPause));
  }

  private void schedule(Runnable task, long nanos) {
    try {
      if (nanos <= 0) {
        loop.execute(task);
      } else {
        loop.schedule(task, nanos, TimeUnit.NANOSECONDS);
      }
    } catch (RejectedExecutionException e) {
      // The loop's connections are closed with it, so the task has no recipients.
    }
  }
}
