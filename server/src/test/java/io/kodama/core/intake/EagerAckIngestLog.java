package io.kodama.core.intake;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.model.Draft;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A log that acks after a millisecond, before anything is stored, as a broker does. The store
 * behind it takes only one draft every few milliseconds, and each at least a second late. The queue
 * delay is therefore high even if the sender is slower than the store.
 */
public final class EagerAckIngestLog implements IngestLog {

  private static final long PAUSE_MILLIS = 5;
  private static final long DELAY_MILLIS = 1_000;
  private static final Executor ACK_EXECUTOR =
      CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

  private record Queued(Draft draft, long sinceNanos) {}

  private final IngestLog delegate;
  private final BlockingQueue<Queued> queue = new LinkedBlockingQueue<>();
  private final AtomicInteger unstored = new AtomicInteger();
  private final Thread thread;

  public EagerAckIngestLog(IngestLog delegate) {
    this.delegate = delegate;
    this.thread = Thread.ofVirtual().name("slow-store").start(this::run);
  }

  public int queueSize() {
    return unstored.get();
  }

  private void run() {
    try {
      while (true) {
        Queued next = queue.take();
        long ageMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - next.sinceNanos());
        Thread.sleep(Math.max(PAUSE_MILLIS, DELAY_MILLIS - ageMillis));
        delegate.append(next.draft()).toCompletableFuture().join();
        unstored.decrementAndGet();
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    unstored.incrementAndGet();
    queue.add(new Queued(draft, System.nanoTime()));
    return CompletableFuture.supplyAsync(Receipt.Durable::new, ACK_EXECUTOR);
  }

  @Override
  public int partitions() {
    return delegate.partitions();
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
