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
 * One event loop's share of live events. Tells its audiences in rounds: what was heard since the
 * last one is written to everybody, then the sockets are flushed, some at a time, so that messages
 * come in between. Between two rounds lies as much time as the last one took: the busier the loop,
 * the more events share a write to a socket. While messages flow, a round also pauses after each
 * slice, which leaves them the processor and makes the round 50 ms longer at most. On that loop,
 * but for {@link #execute}.
 */
final class LiveLoop {

  private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /**
   * A loop runs tasks, and those that they give it, for up to a second before it looks at its
   * sockets and timers. One with a delay, however short, comes after that look.
   */
  private static final long NEXT_TURN_NANOS = 1;

  private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Rooms without a budget are not looked at all the time. */
  private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  /**
   * So events leave seven eighths of a loop's time to messages, unless they would wait too long.
   */
  private static final int PAUSES_BESIDE_MESSAGES = 7;

  /** Messages flow where the last one was written less than this ago. */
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

  /** Whether a round is under way or waits for its time. */
  private boolean inRound;

  private long roundNanos;
  private long nextRoundNanos;

  /**
   * @param lastOtherWrite when the loop last wrote anything but events, by {@link System#nanoTime}
   * @param delivered hears of copies that were written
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

  /** Runs a task on the loop, in the order given. Any thread. */
  void execute(Runnable task) {
    tasks.add(task);
    if (called.compareAndSet(false, true)) {
      later(this::work, 0);
    }
  }

  /** The audience has something to tell. */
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
          withNews.add(audience); // the rest comes in the next round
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

  /** The pause after a slice of so many sockets: at most their share of the longest one. */
  private long givingWay(long tookNanos, int sockets, long now) {
    if (now - lastOtherWrite.getAsLong() >= MESSAGES_FLOW_NANOS) {
      return 0;
    }
    long share = LONGEST_PAUSE_NANOS * sockets / Math.max(1, flushing.size());
    return Math.min(PAUSES_BESIDE_MESSAGES * tookNanos, share);
  }

  /** Where nothing came during a long round, as long a pause would gather nothing either. */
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
      // The loop ends with its connections: there is nobody left to tell.
    }
  }
}
