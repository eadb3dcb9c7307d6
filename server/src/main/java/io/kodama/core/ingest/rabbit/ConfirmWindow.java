package io.kodama.core.ingest.rabbit;

import io.kodama.core.ingest.Receipt;
import io.kodama.platform.config.IngestConfig;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The drafts of one partition that wait to be durable: one frame that is not confirmed yet, and
 * behind it those that came since, which make the next frame. So a frame is as large as the traffic
 * since the last: one draft when it is quiet, hundreds when it is not. How long the next gathers is
 * for {@link PublishingSession#pause} to say.
 *
 * <p>One frame at a time, because order must hold whatever the broker answers: were a second frame
 * on its way when the first is refused, the second would be first. It costs a draft the rest of the
 * confirm before its own, half a round trip in the mean, and costs no throughput: under load frames
 * grow instead.
 *
 * <p>Bounded by {@link IngestConfig#windowDrafts}, {@link IngestConfig#windowBytes} and the age of
 * what waits, {@link IngestConfig#shedAfter}; past any, busy. A draft answered busy by {@link
 * #expire} stays and counts until it is confirmed: forgetting it would let a later one of the same
 * sender overtake it.
 *
 * <p>Knows nothing of AMQP. Any thread; short locks, receipts are completed outside of them on the
 * calling thread.
 */
public final class ConfirmWindow {

  private static final Duration MIN_PAUSE = Duration.ofMillis(50);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

  /** A draft and its promise. */
  private static final class Entry {

    private final byte[] draft;
    private final long sinceNanos;
    private final CompletableFuture<Receipt> receipt = new CompletableFuture<>();

    Entry(byte[] draft, long sinceNanos) {
      this.draft = draft;
      this.sinceNanos = sinceNanos;
    }
  }

  /** Drafts that travel together. The same object through every attempt to publish it. */
  static final class Frame {

    private final List<Entry> entries;
    private final int bytes;

    private Frame(List<Entry> entries, int bytes) {
      this.entries = entries;
      this.bytes = bytes;
    }

    int drafts() {
      return entries.size();
    }

    /** What is published, made anew at each call. */
    byte[] body() {
      return FrameCodec.frame(entries.stream().map(entry -> entry.draft).toList());
    }
  }

  private final IngestConfig config;
  private final Metrics metrics;
  private final Runnable ready;
  private final LongSupplier nanoTime;
  private final Backoff pauses = new Backoff(MIN_PAUSE, MAX_PAUSE, RandomGenerator.getDefault());
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition emptied = lock.newCondition();

  /** Behind the frame. */
  private final Deque<Entry> waiting = new ArrayDeque<>();

  private @Nullable Frame frame;

  /** Whether the frame was given out and its fate is open. */
  private boolean published;

  /** When the frame was given out last; if it was refused, when it may be given out again. */
  private long frameNanos;

  private int drafts;
  private long bytes;
  private boolean closed;

  /**
   * @param ready called, on the appending or confirming thread, when {@link #next} may have a frame
   * @param nanoTime {@link System#nanoTime}
   */
  ConfirmWindow(IngestConfig config, Metrics metrics, Runnable ready, LongSupplier nanoTime) {
    this.config = config;
    this.metrics = metrics;
    this.ready = ready;
    this.nanoTime = nanoTime;
  }

  /** Takes a draft in, or answers busy at once. */
  CompletableFuture<Receipt> append(byte[] draft) {
    Entry entry = new Entry(draft, nanoTime.getAsLong());
    boolean first;
    lock.lock();
    try {
      boolean full = drafts >= config.windowDrafts() || bytes + draft.length > config.windowBytes();
      if (closed || full || ageNanos(entry.sinceNanos) > config.shedAfter().toNanos()) {
        return CompletableFuture.completedFuture(busy());
      }
      first = frame == null && waiting.isEmpty();
      waiting.addLast(entry);
      drafts++;
      bytes += draft.length;
    } finally {
      lock.unlock();
    }
    if (first) {
      ready.run();
    }
    return entry.receipt;
  }

  /** The frame to publish now, if there is one; the caller then says what became of it. */
  @Nullable Frame next() {
    lock.lock();
    try {
      long now = nanoTime.getAsLong();
      if (published || (frame != null && now - frameNanos < 0)) {
        return null;
      }
      Frame next = frame == null ? fill() : frame;
      frame = next;
      published = next != null;
      frameNanos = now;
      return next;
    } finally {
      lock.unlock();
    }
  }

  /** The frame is durable. */
  void confirmed(Frame confirmed) {
    boolean more;
    lock.lock();
    try {
      if (!confirmed.equals(frame)) {
        return; // confirmed before, on an earlier connection
      }
      frame = null;
      published = false;
      pauses.reset();
      drafts -= confirmed.entries.size();
      bytes -= confirmed.bytes;
      more = !waiting.isEmpty();
      if (!more) {
        emptied.signalAll();
      }
    } finally {
      lock.unlock();
    }
    if (more) {
      ready.run();
    }
    long now = nanoTime.getAsLong();
    for (Entry entry : confirmed.entries) {
      if (entry.receipt.complete(new Receipt.Durable())) {
        metrics.accepted(Duration.ofNanos(now - entry.sinceNanos));
      }
    }
  }

  /**
   * The broker would not take the frame: it is given out again after a pause, at the next call of
   * {@link #next} from then on, for which nobody is told.
   */
  void refused(Frame refused) {
    lock.lock();
    try {
      if (refused.equals(frame)) {
        published = false;
        frameNanos = nanoTime.getAsLong() + pauses.next().toNanos();
      }
    } finally {
      lock.unlock();
    }
  }

  /** The connection is lost, and with it the answer: the frame may be given out again at once. */
  void lost() {
    lock.lock();
    try {
      published = false;
      frameNanos = nanoTime.getAsLong();
    } finally {
      lock.unlock();
    }
  }

  /** Whether the published frame has waited longer than this for its confirm. */
  boolean isStuck(Duration confirmTimeout) {
    lock.lock();
    try {
      return published && nanoTime.getAsLong() - frameNanos > confirmTimeout.toNanos();
    } finally {
      lock.unlock();
    }
  }

  /** Answers busy to those that wait too long. They stay in the window. */
  void expire() {
    List<Entry> late;
    Receipt.Busy busy;
    lock.lock();
    try {
      long before = nanoTime.getAsLong() - config.receiptTimeout().toNanos();
      busy = busy();
      late = entries().takeWhile(entry -> entry.sinceNanos - before <= 0).toList();
    } finally {
      lock.unlock();
    }
    late.forEach(entry -> entry.receipt.complete(busy));
  }

  /** From now on busy to everything new. */
  void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
  }

  /** Waits until everything is confirmed, or until the deadline. */
  void awaitEmpty(long deadlineNanos) throws InterruptedException {
    lock.lock();
    try {
      long left = deadlineNanos - nanoTime.getAsLong();
      while (drafts > 0 && left > 0) {
        left = emptied.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Answers busy to everything left and forgets it. What was published may still arrive. */
  void abandon() {
    List<Entry> left;
    Receipt.Busy busy;
    lock.lock();
    try {
      closed = true;
      busy = busy();
      left = entries().toList();
      frame = null;
      published = false;
      waiting.clear();
      drafts = 0;
      bytes = 0;
      emptied.signalAll();
    } finally {
      lock.unlock();
    }
    left.forEach(entry -> entry.receipt.complete(busy));
  }

  /** Drafts in the window. */
  int depth() {
    lock.lock();
    try {
      return drafts;
    } finally {
      lock.unlock();
    }
  }

  /** Whether what waits behind the frame fills the next. */
  boolean fillsFrame() {
    lock.lock();
    try {
      return waiting.size() >= config.frameDrafts();
    } finally {
      lock.unlock();
    }
  }

  /** How long the oldest draft has been in the window. */
  double ageSeconds() {
    lock.lock();
    try {
      return ageNanos(nanoTime.getAsLong()) / 1e9;
    } finally {
      lock.unlock();
    }
  }

  private long ageNanos(long now) {
    Entry oldest = frame == null ? waiting.peekFirst() : frame.entries.getFirst();
    return oldest == null ? 0 : now - oldest.sinceNanos;
  }

  /** Makes a frame of what waits, within the bounds of a frame but at least of one draft. */
  private @Nullable Frame fill() {
    List<Entry> entries = new ArrayList<>(Math.min(waiting.size(), config.frameDrafts()));
    int size = 0;
    while (entries.size() < config.frameDrafts()) {
      Entry entry = waiting.peekFirst();
      if (entry == null || (size > 0 && size + entry.draft.length >= config.frameBytes())) {
        break;
      }
      entries.add(waiting.removeFirst());
      size += entry.draft.length;
    }
    if (entries.isEmpty()) {
      return null;
    }
    metrics.frame(entries.size());
    return new Frame(entries, size);
  }

  /** Oldest first. */
  private Stream<Entry> entries() {
    return Stream.concat(
        Stream.ofNullable(frame).flatMap(f -> f.entries.stream()), waiting.stream());
  }

  private Receipt.Busy busy() {
    return Receipt.Busy.at(
        Math.max(
            ageNanos(nanoTime.getAsLong()) / (double) config.shedAfter().toNanos(),
            Math.max(
                drafts / (double) config.windowDrafts(), bytes / (double) config.windowBytes())));
  }
}
