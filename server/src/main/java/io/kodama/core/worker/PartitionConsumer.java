package io.kodama.core.worker;

import io.kodama.core.ingest.IngestBatch;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.ReaderClosedException;
import io.kodama.core.worker.BatchWriter.Outcome;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.runtime.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes one partition until it is stopped: reads a batch, stores it, publishes its delivery hint
 * and settles it. The next batch is read while the previous hint is still being published, and a
 * committed batch is settled once its hint is out. Any failure causes a pause and a new reader for
 * this partition. A failure never ends the loop, and an uncommitted batch is never settled.
 */
public final class PartitionConsumer {

  private static final Logger LOG = LoggerFactory.getLogger(PartitionConsumer.class);

  /** Only bounds an idle wait. A draft, a lost reader and {@link #stop} each end it at once. */
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);

  /** How soon a batch is settled if no other batch follows. */
  private static final Duration SETTLE_POLL_TIMEOUT = Duration.ofMillis(20);

  /** The gateways detect a lost hint, so it must not block the partition. */
  private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(2);

  /** Tracks whether an interrupt would abort a batch. */
  private enum Phase {
    IDLE,
    WRITING,
    STOPPED
  }

  private final BackgroundJob job = new BackgroundJob("partition");
  private final int partition;
  private final IngestSource source;
  private final BatchWriter writer;
  private final int batchDrafts;
  private final Backoff backoff =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(1), RandomGenerator.getDefault());
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.IDLE);
  private final Thread thread;
  private volatile boolean stopping;

  private PartitionConsumer(
      int partition, IngestSource source, BatchWriter writer, int batchDrafts) {
    this.partition = partition;
    this.source = source;
    this.writer = writer;
    this.batchDrafts = batchDrafts;
    this.thread = Thread.ofPlatform().name("partition-" + partition).daemon().unstarted(this::run);
  }

  static PartitionConsumer start(
      int partition, IngestSource source, BatchWriter writer, int batchDrafts) {
    PartitionConsumer loop = new PartitionConsumer(partition, source, writer, batchDrafts);
    loop.thread.start();
    return loop;
  }

  /** Lets the current batch finish and then releases the remaining drafts. Does not block. */
  void stop() {
    stopping = true;
    if (phase.compareAndSet(Phase.IDLE, Phase.STOPPED)) {
      thread.interrupt();
    }
  }

  /**
   * Waits for the loop to end until a deadline ({@link System#nanoTime}). After that, the loop is
   * interrupted and its drafts are released unsettled.
   */
  void awaitTermination(long deadlineNanos) {
    try {
      Duration remaining = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
      if (!thread.join(remaining)) {
        LOG.warn(
            "Partition {} did not stop in time; its pending messages return to the queue",
            partition);
        thread.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    while (!stopping) {
      try (PartitionReader reader = source.open(partition)) {
        readUntilStopped(reader);
      } catch (ReaderClosedException e) {
        LOG.warn(
            "Partition {} lost its reader and is opening a new one: {}", partition, e.getMessage());
        pause();
      } catch (StoreUnavailableException e) {
        LOG.warn(
            "Partition {} is stopping while the database is unavailable; its pending messages"
                + " return to the queue",
            partition);
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException | Error e) {
        job.failed(
            new IllegalStateException("restarting the consumer of partition " + partition, e));
        pause();
      }
    }
  }

  private void readUntilStopped(PartitionReader reader) throws InterruptedException {
    Deque<CommittedBatch> committed = new ArrayDeque<>();
    try {
      while (!stopping) {
        IngestBatch batch =
            reader.poll(batchDrafts, committed.isEmpty() ? POLL_TIMEOUT : SETTLE_POLL_TIMEOUT);
        if (!phase.compareAndSet(Phase.IDLE, Phase.WRITING)) {
          return;
        }
        if (!batch.drafts().isEmpty()) {
          committed.add(new CommittedBatch(batch, writer.write(batch.drafts(), () -> stopping)));
          backoff.reset();
        }
        settlePublished(committed);
        phase.set(Phase.IDLE);
      }
    } finally {
      phase.compareAndSet(Phase.WRITING, Phase.IDLE);
      Thread.interrupted(); // clear a late interrupt, which must not disturb releasing the drafts
      settlePublished(committed);
    }
  }

  private static void settlePublished(Deque<CommittedBatch> committed) {
    while (!committed.isEmpty() && committed.element().isReadyToSettle()) {
      committed.remove().settle();
    }
  }

  /** A committed batch whose delivery hint is being published. */
  private static final class CommittedBatch {

    private final IngestBatch batch;
    private final Outcome outcome;
    private final long sinceNanos = System.nanoTime();

    CommittedBatch(IngestBatch batch, Outcome outcome) {
      this.batch = batch;
      this.outcome = outcome;
    }

    boolean isReadyToSettle() {
      return outcome.published().isDone()
          || System.nanoTime() - sinceNanos > PUBLISH_TIMEOUT.toNanos();
    }

    void settle() {
      if (!outcome.published().isDone() || outcome.published().isCompletedExceptionally()) {
        LOG.warn(
            "Failed to notify gateways of some messages; they will read them from the database");
      }
      batch.settle(outcome.rejected());
    }
  }

  private void pause() {
    try {
      Thread.sleep(backoff.next());
    } catch (InterruptedException e) {
      stopping = true;
    }
  }
}
