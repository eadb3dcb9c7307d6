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

/**
 * A log that acks after a millisecond, before anything is stored, as a broker does. The store
 * behind it takes only one draft every few milliseconds.
 */
public final class EagerAckIngestLog implements IngestLog {

  private static final long PAUSE_MILLIS = 5;
  private static final Executor ACK_EXECUTOR =
      CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS);

  private final IngestLog delegate;
  private final BlockingQueue<Draft> queue = new LinkedBlockingQueue<>();
  private final Thread thread;

  public EagerAckIngestLog(IngestLog delegate) {
    this.delegate = delegate;
    this.thread = Thread.ofVirtual().name("slow-store").start(this::run);
  }

  public int queueSize() {
    return queue.size();
  }

  private void run() {
    try {
      while (true) {
        delegate.append(queue.take()).toCompletableFuture().join();
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      // Closed.
    }
  }

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    queue.add(draft);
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
