package io.kodama.core.ingest.memory;

import io.kodama.core.ingest.IngestConfig;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.ingest.PartitionReader;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.ingest.RoomPartitioner;
import io.kodama.model.Draft;
import io.kodama.platform.runtime.BackgroundJob;
import io.kodama.platform.telemetry.Metrics;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The in-process ingest log, with one bounded queue per partition. Implements both the producer and
 * the consumer side. Receipts complete on the thread that settles, closes or expires them, so
 * dependent actions must be short.
 */
public final class MemoryIngestLog implements IngestLog, IngestSource {

  private final List<MemoryPartition> partitions;
  private final ScheduledExecutorService timeouts;
  private final long receiptTimeoutNanos;
  private final BooleanSupplier diskFull;
  private volatile boolean closed;

  public MemoryIngestLog(IngestConfig config, Metrics metrics) {
    this(config, metrics, () -> false);
  }

  public MemoryIngestLog(IngestConfig config, Metrics metrics, BooleanSupplier diskFull) {
    this.diskFull = diskFull;
    partitions =
        IntStream.range(0, config.partitions())
            .mapToObj(_ -> new MemoryPartition(config, metrics))
            .toList();
    receiptTimeoutNanos = config.receiptTimeout().toNanos();
    timeouts =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("ingest-timeouts").daemon().factory());
    long period = Math.max(50, config.receiptTimeout().toMillis() / 20);
    timeouts.scheduleWithFixedDelay(
        new BackgroundJob("ingest-timeouts")
            .guard(() -> partitions.forEach(MemoryPartition::expire)),
        period,
        period,
        TimeUnit.MILLISECONDS);
    metrics.registerIngestWindow(
        partitions,
        all -> all.stream().mapToInt(MemoryPartition::depth).sum(),
        all -> all.stream().mapToDouble(MemoryPartition::ageSeconds).max().orElse(0));
    metrics.registerIngestQueue(
        partitions,
        all -> all.stream().mapToInt(MemoryPartition::depth).sum(),
        all -> all.stream().mapToDouble(MemoryPartition::ageSeconds).max().orElse(0));
  }

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    return partitions
        .get(RoomPartitioner.partitionOf(draft.roomId(), partitions.size()))
        .append(draft);
  }

  @Override
  public boolean isReady() {
    return !closed;
  }

  @Override
  public boolean isDiskFull() {
    return diskFull.getAsBoolean();
  }

  @Override
  public long waitingFrames() {
    return 0;
  }

  @Override
  public int partitions() {
    return partitions.size();
  }

  @Override
  public PartitionReader open(int partition) throws InterruptedException {
    return partitions.get(partition).openReader();
  }

  /**
   * Rejects further appends. An open reader can still consume queued drafts, for at most the
   * receipt timeout. The remaining drafts then complete as busy and are discarded. Close the log
   * before the worker.
   */
  @Override
  public void close() {
    if (!closed) {
      stop(receiptTimeoutNanos);
    }
  }

  /** Closes the log, and completes the receipts of all unstored drafts as busy at once. */
  public void abort() {
    stop(0);
  }

  private void stop(long timeoutNanos) {
    closed = true;
    partitions.forEach(MemoryPartition::stopAccepting);
    long deadline = System.nanoTime() + timeoutNanos;
    partitions.forEach(partition -> partition.drain(deadline));
    timeouts.shutdown();
  }
}
