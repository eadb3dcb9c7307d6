package io.kodama.core.ingest;

import java.time.Duration;

/**
 * An active or standby reader of one partition. Not thread-safe. If it closes or loses its
 * connection, unsettled drafts are requeued in order, ahead of all later drafts.
 */
public interface PartitionReader extends AutoCloseable {

  /**
   * Returns the oldest available drafts, waiting only for the first one.
   *
   * @param maxDrafts a soft limit: stored frames are never split, so a batch may exceed it by one
   *     frame
   * @param wait how long to wait for the first draft before returning an empty batch
   * @throws ReaderClosedException if the connection was lost; open a new reader
   */
  IngestBatch poll(int maxDrafts, Duration wait) throws InterruptedException;

  /** Requeues unsettled drafts. Idempotent. */
  @Override
  void close();
}
