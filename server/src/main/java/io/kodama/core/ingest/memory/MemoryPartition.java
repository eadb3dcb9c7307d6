package io.kodama.core.ingest.memory;

import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import io.kodama.model.DraftRejection;
import io.kodama.platform.telemetry.MessageTracer;
import io.kodama.platform.telemetry.Metrics;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of one partition. A single lock guards all state; receipts are completed outside it.
 */
final class MemoryPartition {

  private static final Logger LOG = LoggerFactory.getLogger(MemoryPartition.class);

  /** Approximate memory use of a draft, excluding its text. */
  private static final int DRAFT_OVERHEAD_BYTES = 200;

  private final IngestConfig config;
  private final Metrics metrics;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition arrived = lock.newCondition();
  private final Condition settled = lock.newCondition();

  /** Admits one reader at a time. */
  private final Semaphore active = new Semaphore(1, true);

  private final Deque<Entry> waiting = new ArrayDeque<>();
  private final Deque<Entry> unsettled = new ArrayDeque<>();
  private @Nullable Reader reader;
  private long bytes;
  private boolean closed;

  MemoryPartition(IngestConfig config, Metrics metrics) {
    this.config = config;
    this.metrics = metrics;
  }

  /** A queued draft and its pending receipt. */
  private record Entry(
      Draft draft, int size, long sinceNanos, CompletableFuture<Receipt> receipt) {}

  CompletionStage<Receipt> append(Draft draft) {
    int size = draft.content().getBytes(StandardCharsets.UTF_8).length + DRAFT_OVERHEAD_BYTES;
    Entry entry = new Entry(draft, size, System.nanoTime(), new CompletableFuture<>());
    lock.lock();
    try {
      boolean full = queued() >= config.windowDrafts() || bytes + size > config.windowBytes();
      if (closed || full || ageNanos() > config.shedAfter().toNanos()) {
        return CompletableFuture.completedFuture(busy());
      }
      waiting.addLast(entry);
      bytes += size;
      arrived.signal();
      return entry.receipt();
    } finally {
      lock.unlock();
    }
  }

  PartitionReader openReader() throws InterruptedException {
    active.acquire();
    lock.lock();
    try {
      Reader opened = new Reader();
      reader = opened;
      return opened;
    } finally {
      lock.unlock();
    }
  }

  int depth() {
    lock.lock();
    try {
      return queued();
    } finally {
      lock.unlock();
    }
  }

  double ageSeconds() {
    lock.lock();
    try {
      return ageNanos() / 1e9;
    } finally {
      lock.unlock();
    }
  }

  private long ageNanos() {
    Entry oldest = unsettled.isEmpty() ? waiting.peekFirst() : unsettled.peekFirst();
    return oldest == null ? 0 : System.nanoTime() - oldest.sinceNanos();
  }

  /**
   * Completes timed-out receipts as busy. Their drafts stay queued, because dropping one would let
   * a later draft of the same sender overtake it. They may still be stored, once, as after any
   * retry.
   */
  void expire() {
    List<Entry> expired = new ArrayList<>();
    Receipt.Busy busy;
    lock.lock();
    try {
      busy = busy();
      long before = System.nanoTime() - config.receiptTimeout().toNanos();
      for (Deque<Entry> queue : List.of(unsettled, waiting)) {
        queue.stream()
            .filter(e -> e.sinceNanos() - before < 0 && !e.receipt().isDone())
            .forEach(expired::add);
      }
    } finally {
      lock.unlock();
    }
    expired.forEach(entry -> entry.receipt().complete(busy));
  }

  void stopAccepting() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for the open reader to settle the queued drafts, then completes the remaining receipts as
   * busy.
   */
  void drain(long deadlineNanos) {
    List<Entry> left = new ArrayList<>();
    Receipt.Busy busy;
    lock.lock();
    try {
      while (queued() > 0 && reader != null) {
        if (settled.awaitNanos(deadlineNanos - System.nanoTime()) <= 0) {
          break;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      busy = busy();
      left.addAll(unsettled);
      left.addAll(waiting);
      waiting.forEach(entry -> bytes -= entry.size());
      waiting.clear();
      lock.unlock();
    }
    left.forEach(entry -> entry.receipt().complete(busy));
  }

  private int queued() {
    return waiting.size() + unsettled.size();
  }

  private Receipt.Busy busy() {
    return Receipt.Busy.forFillLevel(
        Math.max(
            ageNanos() / (double) config.shedAfter().toNanos(),
            Math.max(
                queued() / (double) config.windowDrafts(), bytes / (double) config.windowBytes())));
  }

  /** The active reader. */
  private final class Reader implements PartitionReader {

    @Override
    public IngestBatch poll(int maxDrafts, Duration wait) throws InterruptedException {
      long left = wait.toNanos();
      lock.lock();
      try {
        requireActive();
        while (waiting.isEmpty() && left > 0) {
          left = arrived.awaitNanos(left);
          requireActive();
        }
        List<Entry> batch = new ArrayList<>(Math.min(maxDrafts, waiting.size()));
        while (batch.size() < maxDrafts && !waiting.isEmpty()) {
          Entry entry = waiting.removeFirst();
          batch.add(entry);
          unsettled.addLast(entry);
        }
        return new Batch(this, batch);
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (reader != this) {
          return;
        }
        reader = null;
        while (!unsettled.isEmpty()) {
          waiting.addFirst(unsettled.removeLast());
        }
        settled.signalAll();
        arrived.signalAll();
      } finally {
        lock.unlock();
      }
      active.release();
    }

    private void requireActive() {
      if (reader != this) {
        throw new ReaderClosedException("this reader was closed", null);
      }
    }
  }

  /** A batch held by a reader. Batches are settled in the order in which they were polled. */
  private final class Batch implements IngestBatch {

    private final Reader holder;
    private final List<Entry> entries;
    private final List<Draft> drafts;

    Batch(Reader holder, List<Entry> entries) {
      this.holder = holder;
      this.entries = entries;
      this.drafts = entries.stream().map(Entry::draft).toList();
    }

    @Override
    public List<Draft> drafts() {
      return drafts;
    }

    @Override
    public void settle(List<RejectedDraft> rejected) {
      lock.lock();
      try {
        holder.requireActive();
        for (Entry entry : entries) {
          if (!entry.equals(unsettled.peekFirst())) {
            throw new IllegalStateException(
                "batches must be settled once, in the order they were polled");
          }
          unsettled.removeFirst();
          bytes -= entry.size();
        }
        settled.signalAll();
      } finally {
        lock.unlock();
      }
      completeReceipts(rejected);
    }

    private void completeReceipts(List<RejectedDraft> rejected) {
      Map<Draft, RejectedDraft> reasons = new HashMap<>();
      rejected.forEach(r -> reasons.put(r.draft(), r));
      long now = System.nanoTime();
      for (Entry entry : entries) {
        RejectedDraft reason = reasons.get(entry.draft());
        if (reason != null) {
          reject(entry, reason);
        } else if (entry.receipt().complete(new Receipt.Durable())) {
          metrics.recordAccepted(Duration.ofNanos(now - entry.sinceNanos()));
        }
      }
    }

    /**
     * There is no dead-letter queue here. The sender receives an error instead of an ack, and the
     * reason is logged.
     */
    private void reject(Entry entry, RejectedDraft rejected) {
      if (rejected.reason() == DraftRejection.UNSTORABLE) {
        metrics.recordParked();
        LOG.atError()
            .addKeyValue("roomId", entry.draft().roomId())
            .addKeyValue("userId", entry.draft().userId())
            .addKeyValue("clientId", entry.draft().clientId())
            .addKeyValue("traceId", MessageTracer.traceId(entry.draft().clientId()))
            .log("The database rejected a message: {}", rejected.detail());
      }
      entry.receipt().complete(new Receipt.Refused(rejected.reason()));
    }
  }
}
