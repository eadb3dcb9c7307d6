package io.kodama.platform.db;

/**
 * Adapts the number of drafts that one transaction writes to the external store. Rooms may stay
 * locked for only a few seconds, and a store that has just recovered is slow, so an oversized batch
 * would fail repeatedly. The size is halved after a failure and doubled after a success.
 * Thread-safe; races are harmless.
 */
public final class AdaptiveBatchSize {

  /**
   * A store that cannot handle this many is down. Smaller batches would only delay the backlog
   * afterwards.
   */
  public static final int MIN_BATCH_SIZE = 32;

  private volatile int batchSize = Integer.MAX_VALUE;

  public int current() {
    return batchSize;
  }

  public void recordFailure(int drafts) {
    batchSize = Math.max(MIN_BATCH_SIZE, drafts / 2);
  }

  public void recordSuccess(int drafts) {
    int before = batchSize;
    if (drafts >= before) {
      batchSize = before > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : before * 2;
    }
  }
}
