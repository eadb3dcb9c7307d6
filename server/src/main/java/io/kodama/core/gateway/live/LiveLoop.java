package io.kodama.core.gateway.live;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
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
final class LiveLoop {

  private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * An event loop runs tasks, including those they submit, for up to a second before it polls its
   * sockets and timers. A task with any delay, however short, runs after that poll.
   */
  private static final long NEXT_TURN_NANOS = 1;

  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Prevents busy polling of rooms that have exhausted their budget. */
  private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /** Leaves seven eighths of a loop's time to messages, unless events would wait too long. */
  private static final int PAUSES_BESIDE_MESSAGES = 7;

  /** Messages count as flowing if the last one was written within this time. */
  private static final long MESSAGES_FLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final EventLoop loop;
  private final LongSupplier lastOtherWrite;
  private final LongConsumer delivered;
  private final LongSupplier nanoTime;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean called = new AtomicBoolean();
  private final Set<Audience> withNews = new LinkedHashSet<>();
  private List<Viewer> unflushed = new ArrayList<>();
  private List<Viewer> flushing = new ArrayList<>();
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
  LiveLoop(EventLoop loop, LongSupplier lastOtherWrite, LongConsumer delivered) {
    this(loop, lastOtherWrite, delivered, System::nanoTime);
  }

  LiveLoop(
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
    if (called.compareAndSet(false, true)) {
      later(this::work, 0);
    }
  }

  /** Schedules delivery of the pending events. */
  void hasNews(Audience audience) {
    withNews.add(audience);
    beginSoon();
  }

  void flushSoon(Viewer viewer) {
    unflushed.add(viewer);
    beginSoon();
  }

  private void work() {
    called.set(false);
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  private void beginSoon() {
    if (!inRound) {
      inRound = true;
      later(this::begin, nextRoundNanos - nanoTime.getAsLong());
    }
  }

  private void begin() {
    long now = nanoTime.getAsLong();
    roundNanos = 0;
    if (!withNews.isEmpty()) {
      List<Audience> telling = List.copyOf(withNews);
      withNews.clear();
      long copies = 0;
      for (Audience audience : telling) {
        copies += audience.tell(now);
        if (audience.hasNews()) {
          withNews.add(audience); // the rest is delivered in the next round
        }
      }
      delivered.accept(copies);
    }
    List<Viewer> next = unflushed;
    unflushed = flushing;
    flushing = next;
    flushed = 0;
    flush(now);
  }

  private void flush(long began) {
    int first = flushed;
    long now = began;
    while (flushed < flushing.size()) {
      flushing.get(flushed++).flush();
      if (flushed % 16 == 0) {
        now = nanoTime.getAsLong();
        if (now - began > SLICE_NANOS) {
          roundNanos += now - began;
          long pause = givingWay(now - began, flushed - first, now);
          later(() -> flush(nanoTime.getAsLong()), Math.max(NEXT_TURN_NANOS, pause));
          return;
        }
      }
    }
    now = nanoTime.getAsLong();
    long givenWay = givingWay(now - began, flushed - first, now);
    flushing.clear();
    roundNanos += now - began;
    boolean hasMore = !withNews.isEmpty() || !unflushed.isEmpty();
    nextRoundNanos = now + Math.max(givenWay, pauseNanos(roundNanos, hasMore));
    inRound = false;
    if (hasMore) {
      beginSoon();
    }
  }

  /**
   * Returns the pause after flushing a slice of sockets, capped at the slice's share of the maximum
   * pause.
   */
  private long givingWay(long tookNanos, int sockets, long now) {
    if (now - lastOtherWrite.getAsLong() >= MESSAGES_FLOW_NANOS) {
      return 0;
    }
    long share = LONGEST_PAUSE_NANOS * sockets / Math.max(1, flushing.size());
    return Math.min(PAUSES_BESIDE_MESSAGES * tookNanos, share);
  }

  /**
   * Returns the pause between rounds. If nothing arrived during a long round, an equally long pause
   * would batch nothing either.
   */
  private static long pauseNanos(long tookNanos, boolean hasMore) {
    long longest = hasMore ? LONGEST_PAUSE_NANOS : LONGEST_PAUSE_NANOS - tookNanos;
    return Math.max(SHORTEST_PAUSE_NANOS, Math.min(tookNanos, longest));
  }

  private void later(Runnable task, long nanos) {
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
