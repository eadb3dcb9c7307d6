package io.kodama.platform.config;

import java.time.Duration;

/**
 * The worker.
 *
 * @param batchDrafts most drafts stored in one transaction (one frame more is possible)
 * @param prefetchFrames most frames the broker hands over before they are settled, for each
 *     partition
 * @param heartbeat how often a worker says that it lives; one silent for three times as long loses
 *     its partitions
 */
public record WorkerConfig(int batchDrafts, int prefetchFrames, Duration heartbeat) {

  static final int LEAST_BATCH_FOR_CASSANDRA = 4_000;
  static final int LEAST_FRAMES_FOR_CASSANDRA = 400;

  /** Cassandra takes many messages of a room nearly as fast as one, so larger batches pay there. */
  WorkerConfig forCassandra() {
    return new WorkerConfig(
        Math.max(batchDrafts, LEAST_BATCH_FOR_CASSANDRA),
        Math.max(prefetchFrames, LEAST_FRAMES_FOR_CASSANDRA),
        heartbeat);
  }
}
