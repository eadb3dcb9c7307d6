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
 * Reads one partition until it is stopped: take, store, tell, settle. The next batch is taken while
 * the gateways are still being told of the last; what is committed is settled when they know.
 * Whatever goes wrong costs this partition a pause and a new reader; it never ends the loop, and it
 * never settles what was not committed.
 */
public final class PartitionLoop {

  private static final Logger LOG = LoggerFactory.getLogger(PartitionLoop.class);
  private static final Duration TAKE_WAIT = Duration.ofMillis(500);

  /** How soon a batch is settled that nothing follows. */
  private static final Duration SETTLE_WAIT = Duration.ofMillis(20);

  /** A hint that is lost is found missing by the gateways; it must not hold up the partition. */
  private static final Duration TELL_TIMEOUT = Duration.ofSeconds(2);

  /** Whether an interrupt now would cut into a batch. */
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

  private PartitionLoop(int partition, IngestSource source, BatchWriter writer, int batchDrafts) {
    this.partition = partition;
    this.source = source;
    this.writer = writer;
    this.batchDrafts = batchDrafts;
    this.thread = Thread.ofPlatform().name("partition-" + partition).daemon().unstarted(this::run);
  }

  static PartitionLoop start(
      int partition, IngestSource source, BatchWriter writer, int batchDrafts) {
    PartitionLoop loop = new PartitionLoop(partition, source, writer, batchDrafts);
    loop.thread.start();
    return loop;
  }

  /** Lets the batch in hand finish, then gives back the rest. Does not wait. */
  void stop() {
    stopping = true;
    if (phase.compareAndSet(Phase.IDLE, Phase.STOPPED)) {
      thread.interrupt();
    }
  }

  /**
   * Waits for the end until the deadline ({@link System#nanoTime}); past it the loop is
   * interrupted, and what it holds goes back unsettled.
   */
  void await(long deadlineNanos) {
    try {
      Duration left = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
      if (!thread.join(left)) {
        LOG.warn("partition {} did not stop in time; what it holds goes back", partition);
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
        LOG.warn("partition {} lost its reader and opens another: {}", partition, e.getMessage());
        pause();
      } catch (StoreUnavailableException e) {
        LOG.warn("partition {} stops while the store is away; its drafts go back", partition);
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException | Error e) {
        job.failed(new IllegalStateException("partition " + partition + " is read again", e));
        pause();
      }
    }
  }

  private void readUntilStopped(PartitionReader reader) throws InterruptedException {
    Deque<Committed> committed = new ArrayDeque<>();
    try {
      while (!stopping) {
        IngestBatch batch = reader.take(batchDrafts, committed.isEmpty() ? TAKE_WAIT : SETTLE_WAIT);
        if (!phase.compareAndSet(Phase.IDLE, Phase.WRITING)) {
          return;
        }
        if (!batch.drafts().isEmpty()) {
          committed.add(new Committed(batch, writer.write(batch.drafts(), () -> stopping)));
          backoff.reset();
        }
        settleTold(committed);
        phase.set(Phase.IDLE);
      }
    } finally {
      phase.compareAndSet(Phase.WRITING, Phase.IDLE);
      Thread.interrupted(); // an interrupt that came too late must not disturb the giving back
      settleTold(committed);
    }
  }

  private static void settleTold(Deque<Committed> committed) {
    while (!committed.isEmpty() && committed.element().isTold()) {
      committed.remove().settle();
    }
  }

  /** A batch whose outcome is committed, while the gateways are being told. */
  private static final class Committed {

    private final IngestBatch batch;
    private final Outcome outcome;
    private final long sinceNanos = System.nanoTime();

    Committed(IngestBatch batch, Outcome outcome) {
      this.batch = batch;
      this.outcome = outcome;
    }

    boolean isTold() {
      return outcome.told().isDone() || System.nanoTime() - sinceNanos > TELL_TIMEOUT.toNanos();
    }

    void settle() {
      if (!outcome.told().isDone() || outcome.told().isCompletedExceptionally()) {
        LOG.warn("the gateways could not be told of some messages and will find them");
      }
      batch.settle(outcome.refused());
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
