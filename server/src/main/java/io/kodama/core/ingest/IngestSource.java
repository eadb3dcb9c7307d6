package io.kodama.core.ingest;

/** The consumer side of the ingest log, used by workers. */
public interface IngestSource extends AutoCloseable {

  /** Returns the number of partitions, which is fixed for the life of the log. */
  int partitions();

  /**
   * Returns the number of frames in all partitions that the broker has not delivered to a reader,
   * or 0 if there is no reachable broker. Does not block.
   */
  long waitingFrames();

  /**
   * Opens a reader for a partition. Across the cluster, at most one open reader of a partition
   * receives drafts at a time; the others stand by. Blocks while the broker is unavailable.
   * Interruptible.
   */
  PartitionReader open(int partition) throws InterruptedException;

  @Override
  void close();
}
