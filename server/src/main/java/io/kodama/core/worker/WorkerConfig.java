package io.kodama.core.worker;

import java.time.Duration;

/**
 * The worker.
 *
 * @param batchDrafts the maximum number of drafts per transaction, which one further frame can
 *     exceed
 * @param prefetchFrames the maximum number of unacknowledged frames from the broker, per partition
 * @param heartbeat the heartbeat interval; a worker that misses three loses its partitions
 */
public record WorkerConfig(int batchDrafts, int prefetchFrames, Duration heartbeat) {

  static final int MIN_BATCH_FOR_CASSANDRA = 4_000;
  static final int MIN_FRAMES_FOR_CASSANDRA = 400;

  /**
   * Cassandra writes many messages of a room almost as fast as one, so it benefits from larger
   * batches.
   */
  WorkerConfig forCassandra() {
    return new WorkerConfig(
        Math.max(batchDrafts, MIN_BATCH_FOR_CASSANDRA),
        Math.max(prefetchFrames, MIN_FRAMES_FOR_CASSANDRA),
        heartbeat);
  }
}
